apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: test, secret: b25seS1mb3ItdGVzdHMtb25seS1mb3ItdGVzdHMhISE=}]}
