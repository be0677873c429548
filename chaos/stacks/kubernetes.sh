# docs/guides/kubernetes.md in us-east, beside a region on Envoy and one on HAProxy. Part of chaos/stacks.sh.
# All runs in network and mount namespaces of its own, so FIRST_PORT is not used. Needs busybox, etcd, go, ip, openssl, prometheus and unshare.
# REPAIR_MILLIS is the time that a repair may take, 2000 by default; raise it on a machine that is busy with other work.

buckets=0.001,0.002,0.005,0.01,0.02,0.05,0.1,0.2,0.5,1,2,5
if [[ -z ${ALTHING_ISOLATED:-} ]]; then
  need_kubernetes
  rm -rf "$dir"
  ALTHING_ISOLATED=1 exec unshare -rnm "$home/chaos/stacks.sh" kubernetes
fi
source chaos/stacks/proxies.sh
source chaos/stacks/kubernetes-cluster.bash
port=7700 machine=$dir/town/machines/us-1

# named VERSION: the name of rank's workload
named() { echo "rank-${1/./-}-$(printf %s "$1" | sha256sum | cut -c 1-8)"; }
object() { kubectl get "$1" -o json | jq -en "input | $2"; }
routed() { object httproute/rank "[.spec.rules[0].backendRefs[] | \"\(.name)=\(.weight)\"] | join(\" \") == \"$1\""; }
workloads() { object deployments,services "[.items[].metadata | select(.labels[\"althing.io/model\"] == \"rank\") | .name] | unique == $1"; }
only_here() { api rollouts -H "Idempotency-Key: $1-$2-$SECONDS" -d "{\"model\": \"$1\", \"version\": \"$2\", \"regions\": [\"us-east\"]}" | jq -er .id; }

tensor='"datatype": "FP32", "shape": [1]'
echo "{\"inputs\": [{\"name\": \"x\", $tensor}], \"outputs\": [{\"name\": \"y\", $tensor}]}" >"$dir/schema.json"
# train NUMBER [HARM]: writes the folder of the guide's commands; see pod_server.py
train() {
  mkdir -p "$dir/model/more files"
  echo "{\"number\": $1, \"harm\": \"${2:-}\"}" >"$dir/model/model.json"
  echo "[$1]" >"$dir/model/more files/notes.json"
}
# begin NUMBER [HARM]: rolls version NUMBER.0 of rank out, as the guide says
begin() { train "$@" && block kubernetes 5 | sed "/model create/d; s/1\.0/$1.0/" | follow; }
# register MODEL NUMBER: with the files of rank's version
register() {
  api "models/$1/versions" -H "Idempotency-Key: register-$1-$2" -d "$(shows "models/rank/versions/$2.0" "{version: \"$2\", artifacts, ioSchema}")" >/dev/null
}

# Applies the manifest by force, as Argo CD does, and prints for how many milliseconds the API server had it.
sync_route() {
  local fd watcher name applied=
  exec {fd}< <(exec timeout 120 kubectl get httproute rank --watch -o 'jsonpath={.spec.rules[0].backendRefs[0].name}{"\n"}')
  watcher=$!
  read -r -u $fd name
  kubectl apply --server-side --force-conflicts --field-manager "$1" -f "$dir/route.yaml" >/dev/null &
  while read -r -u $fd name && [[ $name == rank || -z $applied ]]; do [[ $name != rank ]] || applied=${applied:-${EPOCHREALTIME/[.,]/}}; done
  [[ -n $applied && -n $name ]] && echo $(((${EPOCHREALTIME/[.,]/} - applied) / 1000))
  kill $watcher
}

start_api_server
althing cluster init "$dir/town" --cluster-id stacks --seed us-1.us-east@127.0.0.1:7700 --seed eu-1.eu-west@127.0.0.1:7710 \
  --seed ap-1.ap-south@127.0.0.1:7720 >/dev/null </dev/null
operator=$(jq -er '.. | .operator? // empty' "$dir/town/tokens.json")
for one in "$dir"/town/machines/*; do
  region=$(jq -r .region "$one/agent.json")
  cat >"$one/policy.yaml" <<POLICY
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: $region}
spec:
  strategy: {canary: {steps: [{setWeight: 30}, {pause: {}}, {setWeight: 100}]}}
  gates: {approvals: {count: 0}}
  partition: {after: 10m}
  analysis:
    interval: 2s
    minSampleSize: 100
    metrics:
      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.05}, promoteWithin: {absolute: 0.2}, share: 0.8, critical: true}
      - {name: latency_p50, kind: quantile, quantile: 0.5, bad: increase, rollbackBeyond: {ratio: 10}, promoteWithin: {ratio: 20}, share: 0.2}
---
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: $region}
spec: {selector: {models: [direct, scores, served]}, strategy: {allAtOnce: {}}, gates: {approvals: {count: 0}}}
POLICY
  serve node "$one/node.json" >"$dir/node-$region.log" 2>&1 &
done
start_controllers
holds "the API server runs, and Traefik has taken the Gateway" soon object gateway/public 'any(.status.conditions[]; .type == "Programmed" and .status == "True")'

block kubernetes 1 >"$dir/route.yaml"
block kubernetes 2 >"$machine/workload.yaml"
configure --argjson guide "{$(block kubernetes 3)}" ". + \$guide | .gateway.host = \"$host\""
ln -s "$home/deploy" "$dir/deploy"
holds "the guide's commands make the route and the Secrets, and install the chart" follow < <(block kubernetes 4)
holds "the agent's account may not read Secrets" test "$(kubectl auth can-i get secrets --as system:serviceaccount:models:us-1-agent)" = no

# What a pod has: its account's token, and the names of Services.
account=/var/run/secrets/kubernetes.io/serviceaccount
mount -t tmpfs none /var/run
mkdir -p $account
kubectl create token us-1-agent >$account/token
cp "$dir/api/apiserver.crt" $account/ca.crt
printf models >$account/namespace
printf '127.0.0.1 localhost prometheus %s\n%s us-1-files\n' "$(hostname)" $host >"$dir/hosts"
mount --bind "$dir/hosts" /etc/hosts

echo '{"apiVersion": "serving.kserve.io/v1beta1", "kind": "InferenceService",
  "spec": {"predictor": {"minReplicas": 3, "maxReplicas": 9, "model": {"modelFormat": {"name": "sklearn"}}}}}' >"$machine/kserve.json"
sed 's/HTTPRoute/GRPCRoute/; s/rank/scores/; s/rules:/hostnames: [scores.test], &/' "$dir/route.yaml" | kubectl create -f - >/dev/null
configure '.backends[0].kubernetes as $own | .backends += [
  {models: ["direct"], kubernetes: ($own | del(.route))},
  {models: ["scores"], kubernetes: ($own | .route = "GRPCRoute/$model")},
  {models: ["served"], kubernetes: ($own | .route = "InferenceService" | .template = "kserve.json" | .files = "http://us-1-files:7705")}]'
(unset KUBECONFIG && export KUBERNETES_SERVICE_HOST=$host KUBERNETES_SERVICE_PORT=6443 && serve agent "$machine/agent.json") >"$dir/agent-us-east.log" 2>&1 &

# beside KIND MACHINE FIRST: starts that machine's agent, for a proxy at port FIRST + 1. The servers never fail. Envoy has a token and TLS.
beside() {
  from_guide "$1" 1 "$2" "$3" 1 | sed 's/"\$reference"/"127.0.$version:8011", token: envoy.token, certificate: agent.pem, key: agent.key/' | add_entries "$2"
  for number in 1 2 3; do backend "$2" rank $number.0 127.0.$number.0:8011; done
  serve agent "$2/agent.json" >"$dir/agent-$1.log" 2>&1 &
}
for number in 1 2 3; do python3 chaos/stacks/pod_server.py 127.0.$number.0:8011 <(echo "{\"number\": $number, \"harm\": \"\"}") 2>>"$dir/servers.log" & done
europe=$dir/town/machines/eu-1 asia=$dir/town/machines/ap-1
(cd "$europe" && umask 077 && openssl rand -hex 24 >envoy.token && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=agent -keyout agent.key -out agent.pem 2>/dev/null)
block envoy 5 | sed "s,agent.pem,$europe/&," >"$dir/tls.yaml"
beside envoy "$europe" 8100
beside haproxy "$asia" 8200
soon listens 8100
soon listens 8200
start_proxy envoy "$europe" 8100 1 "1i node: {metadata: {token: \"$(<"$europe/envoy.token")\"}}
/STRICT_DNS/r $dir/tls.yaml"
start_proxy haproxy "$asia" 8200 1

echo '{"apiVersion": "althing.io/v1", "kind": "GlobalPolicy",
  "spec": {"waves": [["us-east", "eu-west", "ap-south"]], "barrier": "lockstep", "rollbackVote": {"quorum": "any"}}}' >"$dir/global.yaml"
soon status .link.up >/dev/null
soon althing policy propose "$dir/global.yaml" >/dev/null
holds "three regions agree on their policies" soon shows regions/us-east/view '.policySet > 0'

train 1
holds "the guide's commands roll 1.0 out" follow < <(block kubernetes 5)
holds "it runs in two pods, which fetched its files over TLS, and has the route" soon routed "$(named 1.0)=10000"
ends rank 1.0 succeeded
for model in direct scores served; do soon api models -H "Idempotency-Key: $model" -d "{\"model\": \"$model\"}" >/dev/null && soon register $model 1; done
soon only_here direct 1 >/dev/null
soon only_here scores 1 >/dev/null
proxies=(8000 8101 8201)
for one in "${proxies[@]}"; do soon curl -fsS -o /dev/null "127.0.0.1:$one/v2/models/rank/ready"; done
python3 chaos/stacks/users.py "${proxies[@]}" >"$dir/answers.log" &
# latest VERSION COUNT: so many of the proxies have that version among their latest 100 answers.
latest() { (($(tail -n 300 "$dir/answers.log" | awk -v version="$1" '$3 == version { seen[$1] } END { print length(seen) }') == $2)); }

begin 2 >/dev/null
holds "2.0 gets 30 %" soon routed "$(named 1.0)=7000 $(named 2.0)=3000"
during=$(sync_route argocd-controller)
good=$(soon shows 'rollouts?model=rank' '.items[] | select(.version == "2.0") | .id' | jq -r .)
holds "it passes its step in all regions" soon shows "rollouts/$good" '[.parts[] | select(.passed >= .step and .step >= 0)] | length == 3'
althing rollout promote "$good" >/dev/null
holds "the good 2.0 is promoted" ends rank 2.0 succeeded
holds "the audit log names the field manager" soon eval 'api "audit/entries?order=newest&limit=500" | grep "field manager argocd-controller"'
holds "no request has failed" eval '! grep -v " 200 " "$dir/answers.log"'

begin 3 "$dir/harm" >/dev/null
holds "3.0 has users in all three regions" soon latest v3 3
fetch=$(object "deployment/$(named 3.0)" '.spec.template.spec.initContainers[0].env | from_entries')
# files PIN: how the agent answers a pod that knows it by this pin
files() { curl -sk --pinnedpubkey "$1" -o /dev/null -w '%{http_code}' "$(jq -r .FILES <<<"$fetch")/SHA256SUMS"; }
pin=$(jq -r .PIN <<<"$fetch")
holds "a pod gives its key to no other server" test "$(files "$pin") $(files "sha256//$(openssl rand -base64 32)")" = "200 000"
touch "$dir/harm"
holds "3.0 fails in us-east alone, and is rolled back" ends rank 3.0 rolled-back
holds "the route has 2.0 alone" soon routed "$(named 2.0)=10000"
after=$(sync_route kustomize-controller)
holds "the manifest's own Service selects 2.0" soon object service/rank ".spec.selector[] == \"$(named 2.0)\""
holds "3.0 has left all three regions" soon eval 'latest v3 0 && latest v2 3'

# as_kserve VERSION: says that all is ready, as KServe's controller would, and tells whether the rollout has succeeded.
as_kserve() {
  kubectl patch inferenceservice served --subresource status --type merge -p "$(object inferenceservice/served '{status: {
    conditions: [{type: "Ready", status: "True"}], canaryStatuses: [.spec.canary[]? | {name: .predictor.name, ready: true, trafficPercent}]}}')" >/dev/null &&
    shows 'rollouts?model=served' "any(.items[]; .version == \"$1\" and .state == \"succeeded\")" >/dev/null
}
for model in direct scores; do ends $model 1 succeeded; done
holds "the agent's own gateway serves a workload" eval 'curl -fsS "$host:7702/v2/models/direct/infer" -H "Content-Type: application/json" \
  -d "{\"inputs\": [{\"name\": \"x\", \"datatype\": \"FP32\", \"shape\": [1], \"data\": [0]}]}" | jq -en "input | .outputs[0].data == [1]"'
holds "Traefik accepts the weights of a GRPCRoute" soon object grpcroute/scores \
  '.spec.rules[0].backendRefs[0].name == "scores-1" and (.metadata.generation as $now | .status.parents[0].conditions | all(.status == "True" and .observedGeneration == $now))'
# Last, since this definition keeps the API server busy.
soon eval 'kubectl create --validate=false -f "$cache"/definitions/serving.*; kubectl get inferenceservices' >/dev/null
soon register served 2
for version in 1 2; do soon only_here served $version >/dev/null && soon as_kserve $version; done
holds "KServe's definition takes a canary and its promotion; no KServe runs" soon object inferenceservice/served \
  '.spec | .predictor.name == "v-2" and .canary[0].predictor.name == "v-1"'
holds "3.0's workload is removed, and the rollback target 1.0 stays" soon workloads "[\"rank\", \"$(named 1.0)\", \"$(named 2.0)\"]"
holds "3.0's key opens nothing any more" test "$(files "$pin")" = 404
holds "the chart's Role sufficed" eval '! grep -i forbidden "$dir/agent-us-east.log"'
holds "forced applies were repaired in $during ms during a canary, and in $after ms after the rollback" \
  test "$during" -lt "${REPAIR_MILLIS:=2000}" -a "$after" -lt "$REPAIR_MILLIS"
