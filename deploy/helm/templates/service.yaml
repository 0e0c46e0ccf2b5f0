apiVersion: v1
kind: Service
{{ include "actorcluster.metadata" . }}
spec:
  type: {{ .Values.service.type | quote }}
  selector: {{ include "actorcluster.labels" . }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
