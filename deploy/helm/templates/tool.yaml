{{- define "actorcluster.tool" -}}
metadata:
  {{- /* Another name keeps the Service and the disruption budget from selecting these pods. */}}
  labels: {{ merge (dict "app.kubernetes.io/name" (print .Chart.Name "-" .Part) "app.kubernetes.io/instance" .Release.Name) .Values.podLabels | toJson }}
  annotations: {{ toJson .Values.podAnnotations }}
spec:
  {{- include "actorcluster.pod" . | nindent 2 }}
  restartPolicy: {{ .RestartPolicy }}
  terminationGracePeriodSeconds: 5
  containers:
    - name: tool
      image: {{ quote .Values.tool.image }}
      imagePullPolicy: {{ quote .Values.imagePullPolicy }}
      command: {{ toJson .Command }}
      env:
        - {name: ACTORCLUSTER_URL, value: "http://{{ .Release.Name }}:{{ .Values.service.port }}"}
        {{- include "actorcluster.env" . | nindent 8 }}
      {{- include "actorcluster.container" . | nindent 6 }}
{{- end }}

{{- $tool := default dict .Values.tool }}
{{- $root := dict "Chart" .Chart "Release" .Release "Values" .Values }}
{{- if $tool.image }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-tool
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "actorcluster.labels" . }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: {{ .Chart.Name }}-tool, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    {{- $idle := dict "Part" "tool" "RestartPolicy" "Always" "Command" (list "sleep" "infinity") }}
    {{- include "actorcluster.tool" (mustMergeOverwrite $idle $root) | nindent 4 }}
{{- end }}
{{- if $tool.backupSchedule }}
{{- $_ := required "Set tool.image for tool.backupSchedule." $tool.image }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "actorcluster.labels" . }}
spec:
  schedule: {{ quote $tool.backupSchedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        {{- $command := concat (list "actorcluster" "backup") (default (list "/backups" "--keep" "7") $tool.backupArguments) }}
        {{- $once := dict "Part" "backup" "RestartPolicy" "Never" "Command" $command }}
        {{- include "actorcluster.tool" (mustMergeOverwrite $once $root) | nindent 8 }}
{{- end }}
