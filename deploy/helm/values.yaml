# Your image, with its tag or digest: registry.example.com/chat:1.0
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 2
# If an autoscaler or kubectl decides, set this: an upgrade then keeps the number that is running. That does not
# work through "helm template". "helm rollback" can conflict with it, so deploy the old image instead. To take the
# number back, upgrade with "--set autoscaled=false --force-conflicts". Helm 3 needs no --force-conflicts.
autoscaled: false

# An existing Secret, and its keys that hold Cluster:Secret and Cluster:Store:Postgres.
secret:
  name: ""
  clusterKey: secret
  postgresKey: postgres

# The URL that users open: https://example.com/chat
publicUrl: ""

# Further settings and files, in the format of a pod. Put each value of env in quotes. An upgrade that sets env
# replaces the whole list.
env: []
envFrom: []
volumes: []
volumeMounts: []

service:
  type: ClusterIP
  port: 80

# A pod is restarted if its web server has not started within this time, as during a long migration.
startSeconds: 1800

tool:
  # An image from deploy/Containerfile.tool. It runs as the Deployment RELEASE-tool, with the nodes' settings and volumes.
  image: ""
  # When the CronJob RELEASE-backup runs "actorcluster backup" with these arguments: "0 3 * * *"
  backupSchedule: ""
  backupArguments: [/backups, --keep, "7"]

stop:
  # A stopping pod keeps serving for this long, until the proxies have stopped sending it requests.
  delaySeconds: 5
  # Then it has this long to hand over its rooms.
  handOverSeconds: 60

# Set no CPU limit: the other nodes down a node that is throttled for too long.
resources:
  requests: {cpu: 500m, memory: 512Mi}
  limits: {memory: 1Gi}

# 1654 is the user "app" of the .NET images.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1654
  seccompProfile: {type: RuntimeDefault}

serviceAccountName: ""
podAnnotations: {}
podLabels: {}
nodeSelector: {}
affinity: {}
tolerations: []
