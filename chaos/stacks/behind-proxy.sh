# One region behind two proxies of the kind $kind. Part of chaos/stacks.sh, whose third argument chooses the run:
#   (none)     follows the guide, rolls a good version out and a bad one back, kills the agent and a proxy, and tries a proxy that ignores the weights
#   rollbacks  prints the time from a failed analysis to the version's last answer, over 100 rollbacks
#   weights    changes the weight over 1,000 times, and kills the agent and each proxy in between
#   probation  gives all users to a version that fails
source chaos/stacks/proxies.sh
"need_$kind"
run=${3:-}
first=$((port + 4))
traffic=$home/chaos/stacks/traffic.py
declare -A server=([good]=127.0.0.1:$((first + 3)) [wrong]=127.0.0.1:$((first + 4)) [failing]=127.0.0.1:$((first + 5)))

# policy STEPS ANALYSIS
policy() {
  printf 'apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec:\n  gates: {approvals: {count: 0}}\n'
  printf '  strategy: {canary: {steps: [%s, {setWeight: 100}]}}\n  analysis: {%s}\n' "$@"
  printf '  rollback: {recovery: {window: 1s}}\n  partition: {after: 10m}\n'
}
errors='{name: error_rate, kind: rate, bad: increase}'
models=(rank) rest=0.01
case $run in
  '') start_region < <(policy '{setWeight: 25}, {pause: {duration: 2s}}, {setWeight: 50}, {pause: {duration: 2s}}' \
    "interval: 500ms, minSampleSize: 50, metrics: [$errors, {name: accuracy, kind: rate, bad: decrease, labelWindow: 1s, promoteWithin: {absolute: 0.3}}]") ;;
  rollbacks) models=(rank rank-{b..d}) rest=0.005
    start_region < <(policy '{setWeight: 50}, {pause: {duration: 1h}}' "interval: 200ms, minSampleSize: 50, metrics: [$errors]") ;;
  weights) models=(rank rank-{b..k}) rest=0.04
    start_region 'maxConcurrentRollouts: 11' < <(policy "$(LC_ALL=C seq -s, -f '{setWeight: %g}' 30 0.4 69.3)" \
      "interval: 400ms, minSampleSize: 1, metrics: [$errors]") ;;
  probation) rest=0.1
    start_region < <(policy '' "metrics: [${errors%\}}, slo: 0.02}]" | sed 's/{canary: .*/{allAtOnce: {}}/') ;;
  *) echo "the run is rollbacks, weights or probation, not $run" >&2; exit 2 ;;
esac

python3 "$traffic" serve $((first + 3)) >"$dir/servers.log" 2>&1 &
from_guide "$kind" 1 "$machine" $first 1 | sed "s,proxy-1.sock\",&\, \"$machine/proxy-2.sock\"," | add_entries "$machine"
holds "the running agent takes the guide's entry" soon listens $first
for model in "${models[@]}"; do
  for version in v1 v2 v4; do backend "$machine" "$model" $version "${server[good]}"; done
  backend "$machine" "$model" v3 "${server[wrong]}"
  for round in {1..25}; do backend "$machine" "$model" "bad$round" "${server[failing]}"; done
done
for number in 1 2; do start_proxy "$kind" "$machine" $first $number; done

# begin VERSION SERVER: as the guide says
begin() { from_guide "$kind" 3 "$machine" $first 1 | sed "/model create/d; s/v1/$1/g; s/${server[good]}/${server[$2]}/" | follow; }
# begin_many MODEL VERSION SERVER: by the API, which starts no program
begin_many() {
  api "models/$1/versions" -H "Idempotency-Key: $1-$2" -d "{\"version\": \"$2\", \"reference\": \"${server[$3]}\"}" && soon roll_out "$1" "$2"
}
split() { status "any(.splits[]; $1)"; }
# kill_process PID: without a chance to finish anything
kill_process() { kill -9 "$1" && { wait "$1" 2>/dev/null || true; }; }
restart_agent() { kill_process $agent && start_agent && soon status .link.up; }
restart_proxy() { kill_process "${proxy[$((first + $1))]}" && start_proxy "$kind" "$machine" $first "$@"; }
start_callers() {
  rm -f "$dir/enough"
  python3 "$traffic" call $((first + 1)) "$dir/enough" "${run:-labels}" $rest $((port + 3)) "$machine/operations.token" "${models[@]}" >"$dir/callers.log" 2>&1 &
  callers=$!
}
stop_callers() { touch "$dir/enough" && wait $callers; }
# answers PROXY MODEL TEXT: to each of 20 users
answers() { for user in {1..20}; do [[ $(curl -sS -m 20 -H "x-althing-unit: $user" "127.0.0.1:$((first + $1))/v2/models/$2/infer") == "$3" ]] || return 1; done; }

holds "the guide's commands roll v1 out" follow < <(from_guide "$kind" 3 "$machine" $first 1)
for model in "${models[@]:1}"; do
  api models -H "Idempotency-Key: $model" -d "{\"model\": \"$model\"}" >/dev/null
  begin_many "$model" v1 good >/dev/null
done
for model in "${models[@]}"; do ends "$model" v1 succeeded; done
for number in 1 2; do soon answers $number "${models[-1]}" good; done
holds "the guide's request is answered" follow < <(from_guide "$kind" 4 "$machine" $first 1)
start_callers

case $run in
  rollbacks)
    roll_back() { for round in {1..25}; do begin_many "$1" "bad$round" failing >/dev/null && ends "$1" "bad$round" rolled-back || return 1; done; }
    running=()
    for model in "${models[@]}"; do roll_back "$model" & running+=($!); done
    for job in "${running[@]}"; do holds "25 bad versions are rolled back" wait "$job"; done
    holds "the stable version failed no request" stop_callers
    python3 "$traffic" delays "$dir/agent.log" "$dir/callers.log"
    exit ;;
  weights)
    changes() { grep -o 'model .* is served as .* with .*%' "$dir/agent.log" | sort -u | wc -l; }
    after() { soon eval "((\$(changes) >= $1))" && "${@:2}"; }
    for model in "${models[@]}"; do begin_many "$model" v2 good >/dev/null; done
    holds "after 250 changes, proxy 1 is killed and started again" after 250 restart_proxy 1
    holds "after 500, the agent" after 500 restart_agent
    holds "after 750, proxy 2" after 750 restart_proxy 2
    for model in "${models[@]}"; do ends "$model" v2 succeeded; done
    holds "the weight has changed $(changes) times" test "$(changes)" -ge 1000
    holds "no request failed" stop_callers
    cat "$dir/callers.log"
    exit ;;
  probation)
    begin bad1 failing >/dev/null
    holds "a version that fails gets all users at once" ends rank bad1 succeeded
    holds "its probation brings v1 back" soon answers 1 rank good
    grep 'has degraded' "$dir/agent.log"
    exit ;;
esac

holds "the split is seen in traffic, and users are sticky" soon split '.state == "seen" and .sticky'
begin v2 good >/dev/null
holds "the good v2 is rolled out" ends rank v2 succeeded
begin_many rank v3 wrong >/dev/null
holds "v3, which only its users' labels show to be worse, is rolled back" ends rank v3 rolled-back
holds "the reason names accuracy" grep 'v3 of model rank is rolled back.*accuracy' "$dir/agent.log"
holds "proxy 1 is killed and started again" restart_proxy 1
holds "v3 stays out" answers 1 rank good
holds "the agent is killed and started again" restart_agent
holds "v3 stays out" answers 2 rank good
holds "no request failed" stop_callers
cat "$dir/callers.log"
start_callers

if [[ $kind == haproxy ]]; then
  soon split '.state == "seen"' >/dev/null
  python3 "$traffic" tell "$machine/proxy-1.sock" "set map $machine/splits.map rank v3/-/0/-/-/0/0"
  holds "an edit of the map is repaired" soon split '.repairs != []'
  holds "the audit log has the repair" soon eval 'api "audit/entries?order=newest&limit=500" | grep split-repaired'
  holds "althing status shows it" soon eval 'althing status | grep "the split of rank at haproxy .* repaired at"'
  deaf='/use_backend.* if /d'
else
  deaf='s,rds: .*,route_config: {validate_clusters: false\, virtual_hosts: [{name: own\, domains: ["*"]\, routes: [{match: {prefix: /}\, route: {cluster: rank/v2}}]}]},'
fi
restart_proxy 2 "$deaf"
begin_many rank v4 good >/dev/null
holds "the agent sees that proxy 2 ignores the weights" soon split '.state == "accepted" and (.awaited | test("did not follow"))'
# three times the step's pause, and twice its users
holds "and passes no step" soon status '.serving[0].canary as $v4 | any(.analyses[]; .rollout == $v4.rollout and .step == 0 and .check > 12 and .stepCanary > 100)'
