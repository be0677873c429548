# docs/guides/kubernetes.md in us-east, beside a region on Envoy and one on HAProxy. Part of chaos/stacks.sh.
# All runs in network and mount namespaces of its own, so FIRST_PORT is not used. Needs busybox, etcd, go, ip, openssl, prometheus and unshare.
# REPAIR_MILLIS is the time that a repair may take, 2000 by default; raise it on a machine that is busy with other work.

guide=$home/docs/guides/kubernetes.md
buckets=0.001,0.002,0.005,0.01,0.02,0.05,0.1,0.2,0.5,1,2,5
PATH=$cache/kubernetes/bin:$PATH:/usr/sbin:/sbin

module() { (cd "$dir" && go mod download -json "$1" | jq -er .Dir); }
install_definitions() {
  local gateway kserve
  gateway=$(module sigs.k8s.io/gateway-api@v1.7.1) && kserve=$(module github.com/kserve/kserve@v0.20.0) && mkdir "$cache/definitions" &&
    cp "$gateway"/config/crd/standard/*.k8s.io_*.yaml "$kserve/config/crd/full/serving.kserve.io_inferenceservices.yaml" "$cache/definitions" &&
    rm -f "$cache"/definitions/*_vap_*
}
source chaos/stacks/proxies.sh
if [[ -z ${ALTHING_ISOLATED:-} ]]; then
  for program in busybox etcd ip openssl prometheus; do command -v $program >/dev/null || { echo "$program is not installed" >&2; exit 77; }; done
  unshare -rnm true || { echo "this user may not make namespaces" >&2; exit 77; }
  need kubernetes from_conda kubernetes kubernetes-server kubernetes-client kubernetes-helm traefik
  need definitions install_definitions
  need_proxy envoy
  need_proxy haproxy
  rm -rf "$dir"
  ALTHING_ISOLATED=1 exec unshare -rnm "$home/chaos/stacks.sh" kubernetes
fi
source chaos/stacks/kubernetes-cluster.bash
port=7700 machine=$dir/town/machines/us-1

# block N: the guide's Nth block of code.
block() { awk -v n="$1" '/^```/ { fences++; next } fences == 2 * n - 1' "$guide"; }
object() { kubectl get "$1" -o json | jq -en "input | $2"; }
routed() { object httproute/rank "[.spec.rules[0].backendRefs[] | \"\(.name)=\(.weight)\"] | join(\" \") == \"$1\""; }
workloads() { object deployments,services "[.items[].metadata | select(.labels[\"althing.io/model\"] == \"rank\") | .name] | unique == $1"; }
ended() { soon shows "rollouts/$1" ".rollout.state | IN(\"$2\", \"${3:-}\")"; }
only_here() { api rollouts -H "Idempotency-Key: $1-$2-$SECONDS" -d "{\"model\": \"$1\", \"version\": \"$2\", \"regions\": [\"us-east\"]}" | jq -er .id; }

# upload NAME TEXT: prints the artifact.
upload() {
  local digest
  digest=$(printf %s "$2" | sha256sum | cut -d ' ' -f 1)
  curl -fsSk -m 20 -X PUT -H "Authorization: Bearer $operator" -H 'Content-Type: application/octet-stream' --data-binary "$2" \
    "https://127.0.0.1:7701/v1/artifacts/$digest" >/dev/null && echo "{\"name\": \"$1\", \"format\": \"json\", \"digest\": \"$digest\", \"size\": ${#2}}"
}
# register MODEL NUMBER [HARM]: see pod_server.py.
register() {
  local model notes tensor='"datatype": "FP32", "shape": [1]'
  model=$(upload model.json "{\"number\": $2, \"harm\": \"${3:-}\"}") && notes=$(upload "more files/notes.json" "[$2]") &&
    api "models/$1/versions" -H "Idempotency-Key: register-$1-$2" -d "{\"version\": \"$2\", \"artifacts\": [$model, $notes],
      \"ioSchema\": {\"inputs\": [{\"name\": \"x\", $tensor}], \"outputs\": [{\"name\": \"y\", $tensor}]}}" >/dev/null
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
  strategy: {canary: {steps: [{setWeight: 30}, {pause: {duration: 15s}}, {setWeight: 100}]}}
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
  "$home/althing" node --config "$one/node.json" >"$dir/node-$region.log" 2>&1 &
done
start_controllers
holds "the API server runs, and Traefik has taken the Gateway" soon object gateway/public 'any(.status.conditions[]; .type == "Programmed" and .status == "True")'

block 1 >"$dir/route.yaml"
block 2 >"$machine/workload.yaml"
configure --argjson guide "{$(block 3)}" ". + \$guide | .gateway.host = \"$host\""
ln -s "$home/deploy" "$dir/deploy"
follow_guide() { (cd "$dir" && export -f althing && home=$home bash -eo pipefail -c "$(block 4)"); }
holds "the guide's commands make the route and the Secrets, and install the chart" follow_guide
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
sed 's/HTTPRoute/GRPCRoute/; s/rank/scores/; s/^  rules:/  hostnames: [scores.test]\n&/' "$dir/route.yaml" | kubectl create -f - >/dev/null
configure '.backends[0].kubernetes as $own | .backends += [
  {models: ["direct"], kubernetes: ($own | del(.route))},
  {models: ["scores"], kubernetes: ($own | .route = "GRPCRoute/$model")},
  {models: ["served"], kubernetes: ($own | .route = "InferenceService" | .template = "kserve.json")}]'
env -u KUBECONFIG KUBERNETES_SERVICE_HOST=$host KUBERNETES_SERVICE_PORT=6443 "$home/althing" agent --config "$machine/agent.json" >"$dir/agent-us-east.log" 2>&1 &

# beside KIND NODE FIRST: starts that machine's agent, for a proxy at port FIRST + 1. The servers are at 8011 to 8013, and never fail.
beside() {
  local own=$dir/town/machines/$2
  need_proxy "$1"
  { jq -r 'to_entries[] | "\(.key): \(.value | tojson)"' "$own/agent.json"; from_guide "$1" 1 "$own" "$3" 1; } |
    sed 's/\$reference/"127.0.0.1:801$version"/' >"$own/agent.yaml"
  for number in 1 2 3; do backend "$own" rank $number 127.0.0.1:801$number; done
  "$home/althing" agent --config "$own/agent.yaml" >"$dir/agent-$1.log" 2>&1 &
}
for number in 1 2 3; do python3 chaos/stacks/pod_server.py 801$number <(echo "{\"number\": $number, \"harm\": \"\"}") 2>>"$dir/servers.log" & done
beside envoy eu-1 8100
beside haproxy ap-1 8200
soon listens 8100 && soon listens 8200
start_proxy envoy "$dir/town/machines/eu-1" 8100 1
start_proxy haproxy "$dir/town/machines/ap-1" 8200 1

echo '{"apiVersion": "althing.io/v1", "kind": "GlobalPolicy",
  "spec": {"waves": [["us-east", "eu-west", "ap-south"]], "barrier": "lockstep", "rollbackVote": {"quorum": "any"}}}' >"$dir/global.yaml"
soon status .link.up >/dev/null
soon althing policy propose "$dir/global.yaml" >/dev/null
holds "three regions agree on their policies" soon shows regions/us-east/view '.policySet > 0'

for model in rank direct scores served; do
  soon api models -H "Idempotency-Key: $model" -d "{\"model\": \"$model\"}" >/dev/null
  for number in 1 2; do soon register $model $number; done
done
soon register rank 3 "$dir/harm"

first=$(soon roll_out rank 1)
holds "v1 runs in two pods, which fetched its files, and has the route" soon routed "rank-1=10000"
ended "$first" succeeded >/dev/null
proxies=(8000 8101 8201)
for one in "${proxies[@]}"; do soon curl -fsS -o /dev/null "127.0.0.1:$one/v2/models/rank/ready"; done
python3 chaos/stacks/users.py "${proxies[@]}" >"$dir/answers.log" &
# latest VERSION COUNT: so many of the proxies have that version among their latest 100 answers.
latest() { (($(tail -n 300 "$dir/answers.log" | awk -v version="$1" '$3 == version { seen[$1] } END { print length(seen) }') == $2)); }

good=$(soon roll_out rank 2)
holds "v2 gets 30 %" soon routed "rank-1=7000 rank-2=3000"
during=$(sync_route argocd-controller)
holds "the good v2 is promoted" ended "$good" succeeded
holds "the audit log names the field manager" soon eval 'api "audit/entries?order=newest&limit=500" | grep "field manager argocd-controller"'
holds "no request has failed" eval '! grep -v " 200 " "$dir/answers.log"'

bad=$(soon roll_out rank 3)
holds "v3 has users in all three regions" soon latest v3 3
files=$(object deployment/rank-3 '.spec.template.spec.initContainers[0].env[0].value' | jq -r .)
touch "$dir/harm"
holds "v3 fails in us-east alone, and is rolled back" ended "$bad" rolled-back recovered
holds "the route has v2 alone" soon routed "rank-2=10000"
after=$(sync_route kustomize-controller)
holds "the manifest's own Service selects v2" object service/rank '.spec.selector[] == "rank-2"'

rollouts=("$(soon only_here direct 1)" "$(soon only_here scores 1)")
holds "v3's workload is removed, and the rollback target v1 stays" soon workloads '["rank", "rank-1", "rank-2"]'
holds "v3's key opens nothing any more" test "$(curl -s -o /dev/null -w '%{http_code}' "$files/SHA256SUMS")" = 404
holds "v3 has left all three regions" eval 'latest v3 0 && latest v2 3'

# as_kserve ROLLOUT: says that all is ready, as KServe's controller would, and tells whether the rollout has succeeded.
as_kserve() {
  kubectl patch inferenceservice served --subresource status --type merge -p "$(object inferenceservice/served '{status: {
    conditions: [{type: "Ready", status: "True"}], canaryStatuses: [.spec.canary[]? | {name: .predictor.name, ready: true, trafficPercent}]}}')" >/dev/null &&
    shows "rollouts/$1" '.rollout.state == "succeeded"' >/dev/null
}
for rollout in "${rollouts[@]}"; do ended "$rollout" succeeded >/dev/null; done
holds "the agent's own gateway serves a workload" eval 'curl -fsS "$host:7702/v2/models/direct/infer" -H "Content-Type: application/json" \
  -d "{\"inputs\": [{\"name\": \"x\", \"datatype\": \"FP32\", \"shape\": [1], \"data\": [0]}]}" | jq -en "input | .outputs[0].data == [1]"'
holds "Traefik accepts the weights of a GRPCRoute" soon object grpcroute/scores \
  '.spec.rules[0].backendRefs[0].name == "scores-1" and (.metadata.generation as $now | .status.parents[0].conditions | all(.status == "True" and .observedGeneration == $now))'
# Last, since this definition keeps the API server busy.
soon eval 'kubectl create --validate=false -f "$cache"/definitions/serving.*; kubectl get inferenceservices' >/dev/null
for version in 1 2; do soon as_kserve "$(soon only_here served $version)"; done
holds "KServe's definition takes a canary and its promotion; no KServe runs" soon object inferenceservice/served \
  '.spec | .predictor.name == "v-2" and .canary[0].predictor.name == "v-1"'
holds "the chart's Role sufficed" eval '! grep -i forbidden "$dir/agent-us-east.log"'
holds "forced applies were repaired in $during ms during a canary, and in $after ms after the rollback" \
  test "$during" -lt "${REPAIR_MILLIS:=2000}" -a "$after" -lt "$REPAIR_MILLIS"
