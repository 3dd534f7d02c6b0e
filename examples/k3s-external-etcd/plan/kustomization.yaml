# Made by replank 0.3.0. Change the spec, not this file.
# Flux and kustomize apply nothing below a directory with this file. Only the steps may apply the manifests of a plan.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: []
# +argocd:skip-file-rendering
