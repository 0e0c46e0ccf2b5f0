{{- define "actorcluster.labels" -}}
{app.kubernetes.io/name: {{ .Chart.Name | quote }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
{{- end }}

{{- define "actorcluster.metadata" -}}
metadata:
  name: {{ .Release.Name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "actorcluster.labels" . }}
{{- end }}
