# One region behind two proxies of the kind $kind. Part of chaos/stacks.sh, whose third argument chooses the run:
#   (none)     rolls a good version out and a bad one back, kills the agent and the proxies, and tries a proxy that ignores the weights
#   rollbacks  prints the time from a failed analysis to the version's last answer, over 100 rollbacks
#   weights    changes the weight 1,000 times, and kills the agent and a proxy in between
source "$home/chaos/stacks/proxies.sh"
run=${3:-}
first=$((port + 4))
need_proxy "$kind"

policy() {
  printf 'apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec:\n  gates: {approvals: {count: 0}}\n'
  printf '  strategy: {canary: {steps: [%s, {setWeight: 100}]}}\n  analysis: {interval: %s, minSampleSize: %s, metrics: [%s]}\n' "$@"
  printf '  rollback: {recovery: {window: 1s}}\n'
}
errors='{name: error_rate, kind: rate, bad: increase}'
case $run in
  '') start_region < <(policy '{setWeight: 25}, {pause: {duration: 3s}}, {setWeight: 50}, {pause: {duration: 3s}}' 500ms 50 \
    "$errors, {name: accuracy, kind: rate, bad: decrease, labelWindow: 1s}") ;;
  rollbacks) start_region < <(policy '{setWeight: 50}, {pause: {duration: 1h}}' 200ms 50 "$errors") ;;
  weights) start_region < <(policy "$(seq -s, -f '{setWeight: %g}' 30 2 68)" 100ms 1 '{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.05}}') ;;
  *) echo "the run is rollbacks or weights, not $run" >&2; exit 2 ;;
esac
start_servers $first
holds "the running agent takes the guide's entry" steer "$kind" "$machine" $first

models=(rank)
[[ -z $run ]] || models=(rank rank-b rank-c rank-d)
# register MODEL VERSION SERVER
register() {
  api "models/$1/versions" -H "Idempotency-Key: $1-$2" -d "{\"version\": \"$2\", \"reference\": \"$(server $first "$3")\"}" >/dev/null
}
for model in "${models[@]}"; do
  api models -H "Idempotency-Key: $model" -d "{\"model\": \"$model\"}" >/dev/null
  for version in 1 2 4; do backend "$machine" "$model" "v$version" "$(server $first good)"; done
  backend "$machine" "$model" v3 "$(server $first wrong)"
  for round in {1..25}; do
    backend "$machine" "$model" "bad$round" "$(server $first failing)"
    backend "$machine" "$model" "good$round" "$(server $first good)"
  done
done
for number in 1 2; do start_proxy "$kind" "$machine" $first $number; done

# begin MODEL VERSION SERVER: prints the rollout
begin() { register "$@" && soon roll_out "$1" "$2"; }
ends() { soon shows "rollouts/$1" ".rollout.state | sub(\"recovered\"; \"rolled-back\") == \"$2\"" >/dev/null; }
split() { status "any(.splits[]; $1)"; }
restart_agent() { kill_process $agent && start_agent && soon status .link.up; }
restart_proxy() { kill_process "${proxy[$((first + $1))]}" && start_proxy "$kind" "$machine" $first "$@"; }
for model in "${models[@]}"; do holds "$model v1 is served" ends "$(begin "$model" v1 good)" succeeded; done
python3 "$traffic" call $((first + 1)) "$dir/enough" "${run:-labels}" $((port + 3)) "$machine/operations.token" "${models[@]}" >"$dir/callers.log" 2>&1 &
callers=$!
stop_callers() { touch "$dir/enough" && wait $callers; }

# each_model FUNCTION: for all models at once
each_model() {
  local running=()
  for model in "${models[@]}"; do "$1" "$model" & running+=($!); done
  for job in "${running[@]}"; do wait "$job" || return 1; done
}

if [[ $run == rollbacks ]]; then
  roll_back() { for round in {1..25}; do ends "$(begin "$1" "bad$round" failing)" rolled-back || return 1; done; }
  holds "100 bad versions are rolled back" each_model roll_back
  holds "the stable version failed no request" stop_callers
  python3 "$traffic" delays "$dir/agent.log" "$dir/callers.log"
  exit
fi

if [[ $run == weights ]]; then
  roll_forward() { for round in {1..13}; do ends "$(begin "$1" "good$round" good)" succeeded || return 1; done; }
  changes() { grep -o 'model .* is served as .* with .*%' "$dir/agent.log" | sort -u | wc -l; }
  after() { soon eval "((\$(changes) >= $1))"; }
  each_model roll_forward >/dev/null &
  rollouts=$!
  after 200 && holds "proxy 1 is killed and started again" restart_proxy 1
  after 400 && holds "the agent is killed and started again" restart_agent
  after 600 && holds "proxy 2 is killed and started again" restart_proxy 2
  holds "52 versions are rolled out" wait $rollouts
  holds "the weight has changed $(changes) times" test "$(changes)" -ge 1000
  holds "no request failed" stop_callers
  cat "$dir/callers.log"
  exit
fi

holds "the split is seen in traffic, and users are sticky" soon split '.state == "seen" and .sticky'
holds "the good v2 is rolled out" ends "$(begin rank v2 good)" succeeded
bad=$(begin rank v3 wrong)
holds "v3, which only its users' labels show to be worse, is rolled back" ends "$bad" rolled-back
holds "the reason names accuracy" grep 'v3 of model rank is rolled back.*accuracy' "$dir/agent.log"
stays_out() { for user in {1..20}; do curl -fsS -m 20 -H "x-althing-unit: $user" "127.0.0.1:$((first + $1))/v2/models/rank/infer" | grep -q good || return 1; done; }
holds "proxy 1 is killed and started again" restart_proxy 1
holds "v3 stays out" stays_out 1
holds "the agent is killed and started again" restart_agent
holds "v3 stays out" stays_out 2
holds "no request failed" stop_callers
cat "$dir/callers.log"
rm "$dir/enough"
python3 "$traffic" call $((first + 1)) "$dir/enough" labels $((port + 3)) "$machine/operations.token" rank >"$dir/later-callers.log" 2>&1 &

if [[ $kind == haproxy ]]; then
  soon split '.state == "seen"' >/dev/null
  python3 "$traffic" tell "$machine/proxy-1.sock" "set map $machine/splits.map rank v3/-/0/-/-/0/0"
  holds "an edit of the map is repaired" soon split '.repairs != []'
  holds "the audit log has the repair" soon eval 'api "audit/entries?limit=500" | grep split-repaired'
  holds "althing status shows it" eval 'althing status | grep "the split of rank at haproxy .* repaired at"'
  deaf='/use_backend.* if /d'
else
  deaf='s,rds: .*,route_config: {validate_clusters: false\, virtual_hosts: [{name: own\, domains: ["*"]\, routes: [{match: {prefix: /}\, route: {cluster: rank/v2}}]}]},'
fi
restart_proxy 2 "$deaf"
held=$(begin rank v4 good)
holds "the agent sees that proxy 2 ignores the weights" soon split '.state == "accepted" and (.awaited | test("did not follow"))'
# three times the step's pause, and many times its users
holds "and passes no step" soon status "any(.analyses[]; .rollout == \"$held\" and .step == 0 and .check > 24 and .stepCanary > 150)"
restart_proxy 2
holds "once it follows them, v4 is rolled out" ends "$held" succeeded
