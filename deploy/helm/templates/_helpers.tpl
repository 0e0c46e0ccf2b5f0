{{- define "actorcluster.labels" -}}
{app.kubernetes.io/name: {{ .Chart.Name | quote }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
{{- end }}

{{- define "actorcluster.metadata" -}}
metadata:
  {{- if not (regexMatch "^[a-z][a-z0-9-]*$" .Release.Name) }}
  {{- fail "The release's name is also that of a Service, so begin it with a letter, and use no dot." }}
  {{- end }}
  name: {{ .Release.Name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "actorcluster.labels" . }}
{{- end }}
