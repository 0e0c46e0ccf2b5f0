apiVersion: apps/v1
kind: Deployment
{{ include "actorcluster.metadata" . }}
spec:
  {{- /* Without the field, an upgrade that turns autoscaled on would fall back to one replica. */}}
  {{- $running := and .Values.autoscaled (lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name) }}
  replicas: {{ if $running }}{{ $running.spec.replicas }}{{ else }}{{ .Values.replicas }}{{ end }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{ include "actorcluster.labels" . }}
  template:
    metadata:
      labels: {{ merge (include "actorcluster.labels" . | fromYaml) .Values.podLabels | toJson }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "actorcluster.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ add .Values.stop.delaySeconds .Values.stop.handOverSeconds }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {{ include "actorcluster.labels" . }}
      containers:
        - name: node
          image: {{ required "Set image to your own image, with its tag." .Values.image | quote }}
          imagePullPolicy: {{ .Values.imagePullPolicy | quote }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: link, containerPort: 8091}
          env:
            - {name: ASPNETCORE_HTTP_PORTS, value: "8080"}
            - {name: Cluster__Data, value: /data}
            - name: Cluster__Node__Name
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: Cluster__Node__LinkHost
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            {{- include "actorcluster.env" . | nindent 12 }}
          {{- /* The application's AllowedHosts would reject the pod's address. */}}
          {{- $host := (urlParse (trim (default "" .Values.publicUrl))).host }}
          {{- $headers := ternary list (list (dict "name" "Host" "value" $host)) (empty $host) | toJson }}
          # The web server starts after the application's own migrations, which may take long.
          startupProbe:
            httpGet: {path: /health/live, port: http, httpHeaders: {{ $headers }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: {{ div (add1 (default 1800 .Values.startSeconds)) 2 }}
          # Liveness does not depend on the database. It allows a minute, because a downed node restarts its web server.
          livenessProbe:
            httpGet: {path: /health/live, port: http, httpHeaders: {{ $headers }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 7
          readinessProbe:
            httpGet: {path: /health/ready, port: http, httpHeaders: {{ $headers }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep: {seconds: {{ .Values.stop.delaySeconds }}}
          {{- include "actorcluster.container" . | nindent 10 }}
