apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "actorcluster.metadata" . }}
spec:
  maxUnavailable: 1
  # No pod is ready during a database outage, which must not block the draining of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ include "actorcluster.labels" . }}
