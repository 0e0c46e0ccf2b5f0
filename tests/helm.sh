#!/usr/bin/env bash
# Installs deploy/helm on a Kubernetes API server of its own, on loopback. No pod runs. Ends with "N passed, N failed".
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd) && "$root/tests/install.sh" kubernetes && work=$(mktemp -d) || exit 2
trap 'kill -KILL $(jobs -p) 2>/dev/null; wait 2>/dev/null; rm -rf "$work"' EXIT
cd "$work" || exit 2
export PATH=$HOME/.cache/actorcluster/kubernetes/bin:$PATH KUBECONFIG=$work/config KUBECACHEDIR=$work/cache
coproc node "$root/tests/packages/ports.mjs" 3
read -r api store peer <&"${COPROC[0]}"

token=$(openssl rand -hex 16) && echo "$token,admin,1,system:masters" >tokens && openssl genrsa -out key 2048 2>/dev/null || exit 2
etcd --data-dir etcd --{listen,advertise}-client-urls="http://127.0.0.1:$store" --listen-peer-urls "http://127.0.0.1:$peer" >log.etcd 2>&1 &
kube-apiserver --etcd-servers "http://127.0.0.1:$store" --{bind,advertise}-address=127.0.0.1 --secure-port "$api" --cert-dir . \
  --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 --token-auth-file tokens --authorization-mode RBAC \
  --service-account-{,signing-}key-file=key --service-account-issuer https://127.0.0.1 >log.api 2>&1 &
{
  kubectl config set-cluster own --server "https://127.0.0.1:$api" --certificate-authority apiserver.crt
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context own --cluster own --user admin --namespace chat && kubectl config use-context own
} >/dev/null
until kubectl get --raw /readyz >log.ready 2>&1; do
  [ $SECONDS -lt 600 ] && kill -0 $! || { tail log.*; exit 1; }
  sleep 1
done
kubectl create namespace chat >/dev/null && kubectl label namespace chat pod-security.kubernetes.io/warn=restricted >/dev/null || exit 1

chart=("$root/deploy/helm" --set image=example.com/chat:1,secret.name=chat)
has() { [ "$(kubectl get "$1" chat -o "jsonpath={$2}")" = "$3" ]; }
rejects() { ! said=$(helm template chat "${chart[@]}" --set "$1" 2>&1) && [[ $said == *"$2"* ]]; }

passes_lint() { helm lint --strict "${chart[@]}"; }
is_valid_and_restricted() { helm template chat "${chart[@]}" | kubectl apply --dry-run=server --warnings-as-errors -f -; }
installs() { helm install chat "${chart[@]}" && has deployment .spec.replicas 2 && has pdb .spec.maxUnavailable 1; }
selects_its_pods() {
  labels=$(kubectl get deployment chat -o 'jsonpath={.spec.template.metadata.labels}')
  has service .spec.selector "$labels" && has pdb .spec.selector.matchLabels "$labels"
}
upgrades() {
  helm upgrade chat "${chart[@]}" --set 'replicas=5,publicUrl=https://example.com/chat,nodeSelector.pool=chat' \
    --set-json 'env=[{"name":"Text","value":"a: \"b\" # {c}"}],volumes=[{"name":"ca","secret":{"secretName":"ca"}}]' \
    --set-json 'volumeMounts=[{"name":"ca","mountPath":"/ca"}]' &&
    has deployment .spec.replicas 5 && has deployment '..env[-1].value' 'a: "b" # {c}'
}
labels_pods() { helm upgrade chat "${chart[@]}" --set podLabels.team=a && has deployment .spec.template.metadata.labels.team a; }
probes_the_public_host() {
  helm upgrade chat "${chart[@]}" --set publicUrl=https://example.org/a && has deployment '..readinessProbe..value' example.org
}
rejects_a_dot() { helm template my.chat "${chart[@]}" 2>&1 | grep 'no dot'; }
rolls_back() { helm rollback chat && has deployment .spec.replicas 2; }
leaves_replicas_to_an_autoscaler() {
  helm upgrade chat "${chart[@]}" --set autoscaled=true && has deployment .spec.replicas 2 && kubectl scale deployment chat --replicas 6 &&
    helm upgrade chat "${chart[0]}" --reuse-values --set image=example.com/chat:2 && has deployment .spec.replicas 6 &&
    helm upgrade chat "${chart[0]}" --reuse-values --set autoscaled=false --force-conflicts && has deployment .spec.replicas 2
}
runs_the_tool() {
  local tool=(--set 'tool.image=example.com/tool:1,tool.backupSchedule=0 3 * * *,replicas=0' --set-json
    'env=[{"name":"Cluster__Files__Folder","value":"/files"}],volumes=[{"name":"b","emptyDir":{}}],volumeMounts=[{"name":"b","mountPath":"/backups"}]')
  of() { kubectl get "$1" -o "jsonpath={$2}"; }
  helm template chat "${chart[@]}" "${tool[@]}" | kubectl apply --dry-run=server --warnings-as-errors --server-side --force-conflicts -f - &&
    helm upgrade chat "${chart[@]}" "${tool[@]}" && has deployment .spec.replicas 0 && [ "$(of deployment/chat-tool .spec.replicas)" = 1 ] || return
  for part in deployment/chat-tool cronjob/chat-backup; do
    [ "$(of $part '..env[*].name')" = "ACTORCLUSTER_URL Cluster__Secret Cluster__Store__Postgres Cluster__Files__Folder" ] &&
      [ "$(of $part '..volumeMounts')" = "$(of deployment/chat '..volumeMounts')" ] &&
      [[ $(of $part '..template.metadata.labels') != *'"app.kubernetes.io/name":"actorcluster"'* ]] || return
  done
  [ "$(of cronjob/chat-backup '..command[*]')" = "actorcluster backup /backups --keep 7" ] && rejects 'tool.backupSchedule=@daily' 'Set tool.image'
}
waits_for_a_migration() { has deployment '..startupProbe.failureThreshold' 900; }
names_mistakes() {
  rejects image= 'Set image' && rejects secret.name= 'Set secret.name' && rejects replicaCount=3 replicaCount && rejects podLabels.v=1 podLabels
}

passed=0 failed=0
for check in passes_lint is_valid_and_restricted installs selects_its_pods upgrades rolls_back labels_pods probes_the_public_host \
  rejects_a_dot leaves_replicas_to_an_autoscaler runs_the_tool waits_for_a_migration names_mistakes; do
  if $check >said 2>&1; then passed=$((passed + 1)); else failed=$((failed + 1)) && echo "helm: $check failed." && cat said; fi
done
echo "$passed passed, $failed failed"
[ $failed = 0 ]
