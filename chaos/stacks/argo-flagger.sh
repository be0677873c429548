# The run of docs/guides/argo-flagger.md, with a real agent and Prometheus. This script asks as Argo Rollouts and Flagger do; mesh.py counts as Istio does.
# Part of chaos/stacks.sh.
need_installed openssl prometheus
verdicts=$((port + 4)) prometheus=127.0.0.1:$((port + 5)) mesh=$((port + 6))
guide() { block argo-flagger "$1" | sed "s/us-1-operations.althing:7705/127.0.0.1:$verdicts/; s/port: 7705/host: 127.0.0.1, port: $verdicts/; s/prometheus.monitoring:9090/$prometheus/"; }

# route VERSION WEIGHT FAILING...: moves the mesh's traffic; both numbers are percentages
route() { printf '%s %s %s\n' "$@" >"$dir/next" && mv "$dir/next" "$dir/routes"; }
route v1 100 0
python3 chaos/stacks/mesh.py $mesh "$dir/routes" >"$dir/mesh.log" 2>&1 &
echo "{scrape_configs: [{job_name: mesh, scrape_interval: 1s, static_configs: [{targets: ['127.0.0.1:$mesh']}]}]}" >"$dir/prometheus.yaml"
prometheus --config.file "$dir/prometheus.yaml" --storage.tsdb.path "$dir/prometheus" --web.listen-address "$prometheus" >"$dir/prometheus.log" 2>&1 &
start_region <<'POLICY'
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: eu-west}
spec:
  strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 2s}}, {setWeight: 100}]}}
  gates: {approvals: {count: 0}}
  partition: {after: 10m}
  analysis: {interval: 1s, minSampleSize: 100, metrics: [{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.1}}]}
POLICY
holds "the guide's commands make a token and a certificate" follow "$machine" < <(guide 2) 2>"$dir/openssl.log"
guide 1 | add_entries "$machine"
holds "the running agent takes the guide's entry" soon listens $verdicts

token=$(<"$machine/verdicts.token")
# argo VERSION WEIGHT VERDICT
argo() {
  curl -fsSk -m 20 -H "Authorization: Bearer $token" "$(guide 3 | grep -o 'https://[^"]*' | sed "s/{{args.version}}/$1/; s/{{args.weight}}/$2/")" |
    jq -en "input | .verdict == \"$3\""
}
# flagger HOOK VERSION STATUS
flagger() {
  local url metadata
  read -r url metadata < <(guide 5 | sed -En "/name: althing-$1,/{n; s/v2/$2/; s/TOKEN/$token/; s/.*url: \"([^\"]*)\", metadata: (.*)\}/\1 \2/p}")
  [[ $(curl -sSk -m 20 -o /dev/null -w '%{http_code}' "$url" -d "{\"metadata\": $(tr -d '"' <<<"$metadata" | sed -E 's/\w+/"&"/g')}") == "$3" ]]
}
begin() { guide 6 | sed "s/v2/$1/; s/DIGEST/$(sha256sum <<<"$1" | cut -c 1-64)/" | follow >/dev/null; }

althing model create rank >/dev/null
begin v1
holds "v1 is the stable version" ends rank v1 succeeded
holds "Argo waits with v2 until its rollout begins" argo v2 25 wait
begin v2
holds "Argo may give v2 25 %" soon argo v2 25 pass
holds "but no more" argo v2 100 wait
holds "and nothing passes before the mesh has that share" soon status 'any(.analyses[]; .check > 3 and .step == 0) and any(.splits[]; .state == "accepted")'
route v1 75 0 v2 25 0
holds "once Prometheus shows it, Argo may promote v2" soon argo v2 100 pass
route v2 100 0
ends rank v2 succeeded
begin v3
holds "Flagger may rise with v3" soon flagger step v3 200
holds "and need not roll back" flagger rollback v3 409
route v2 75 0 v3 25 50
holds "v3 fails half of its requests, and Flagger is told to roll back" soon eval 'flagger promotion v3 409 && flagger rollback v3 200'
holds "so is Argo" argo v3 25 fail
