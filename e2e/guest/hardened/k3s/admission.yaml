apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - {name: EventRateLimit, path: /var/lib/rancher/k3s/server/event-rate.yaml}
