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

{{- /* What the pods of the nodes and of the tool share. */}}
{{- define "actorcluster.pod" -}}
automountServiceAccountToken: false # Nodes find each other through the database.
enableServiceLinks: false
securityContext: {{ toJson .Values.podSecurityContext }}
{{- range $key, $value := pick .Values "serviceAccountName" "imagePullSecrets" "nodeSelector" "affinity" "tolerations" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
volumes:
  - {name: data, emptyDir: {}}
  - {name: tmp, emptyDir: {}}
  {{- range .Values.volumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{- define "actorcluster.container" -}}
envFrom: {{ toJson .Values.envFrom }}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: data, mountPath: /data}
  - {name: tmp, mountPath: /tmp}
  {{- range .Values.volumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{- define "actorcluster.env" -}}
{{- $secret := required "Set secret.name to the Secret with the cluster's secret and the connection string." .Values.secret.name -}}
- name: Cluster__Secret
  valueFrom:
    secretKeyRef: {name: {{ quote $secret }}, key: {{ quote .Values.secret.clusterKey }}}
- name: Cluster__Store__Postgres
  valueFrom:
    secretKeyRef: {name: {{ quote $secret }}, key: {{ quote .Values.secret.postgresKey }}}
{{- with .Values.publicUrl }}
- {name: Cluster__PublicUrl, value: {{ quote . }}}
{{- end }}
{{- range .Values.env }}
- {{ toJson . }}
{{- end }}
{{- end }}
