# One agent in front of ONNX, MLServer and llama.cpp, asked by the clients of OpenAI and Triton. Part of chaos/stacks.sh.
need_models

"$cache/mlserver/bin/python" chaos/stacks/train.py "$dir" >"$dir/train.log" 2>&1 &
training=$!
start_region <<'POLICY'
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: eu-west}
spec: {strategy: {allAtOnce: {}}, gates: {approvals: {count: 0}}}
POLICY
holds "scikit-learn has trained a classifier, for ONNX and for MLflow" wait $training

(umask 077 && od -An -N16 -tx1 /dev/urandom | tr -d ' ' >"$machine/llama.token")
configure --arg cache "$cache" --arg token "$machine/llama.token" '.backends = [
  {models: ["chat"], protocol: "openai", upstream: "http://127.0.0.1:$port/v1", credentials: "llama.token",
   command: [$cache + "/llama/bin/llama-server", "--model", "$file", "--port", "$port", "--api-key-file", $token, "--ctx-size", "1024", "--threads", "1"]},
  {tags: ["runs=mlserver"], upstream: "http://127.0.0.1:$port", servedAs: "mlflow-model", upstreamRequests: 1,
   command: ["env", "MLSERVER_HOST=127.0.0.1", "MLSERVER_HTTP_PORT=$port", "MLSERVER_GRPC_PORT=0", "MLSERVER_METRICS_PORT=0", "MLSERVER_PARALLEL_WORKERS=0",
     "MLSERVER_MODEL_NAME=mlflow-model", "MLSERVER_MODEL_IMPLEMENTATION=mlserver_mlflow.MLflowRuntime", "MLSERVER_MODEL_URI=$directory",
     $cache + "/mlserver/bin/mlserver", "start", "$directory"]}]'
holds "the running agent takes its backends" soon grep 'have changed;' "$dir/agent.log"

for model in iris flowers chat; do api models -H "Idempotency-Key: $model" -d "{\"model\": \"$model\"}" >/dev/null; done
althing model tag flowers runs=mlserver >/dev/null
{
  althing version register iris v1 "$dir/iris.onnx" --examples "$dir/answers.json"
  althing version register flowers v1 "$dir/flowers" --format mlflow --io-schema "$dir/schema.json"
  althing version register chat v1 "$cache/smollm2.gguf"
} >"$dir/register.log" 2>&1
soon roll_out flowers v1 >/dev/null
holds "while MLServer starts, the agent says that it loads" soon status 'any(.loading[]; .model == "flowers")'
for model in iris chat; do soon roll_out $model v1 >/dev/null; done
for model in iris flowers chat; do ends $model v1 succeeded; done
holds "one agent serves iris in ONNX, flowers in MLServer and chat in llama.cpp" soon status '[.serving[].stable] == ["v1", "v1", "v1"]'

"$cache/clients/bin/python" chaos/stacks/callers.py "$gateway" "$dir/answers.json" "$dir/enough" >"$dir/callers.log" 2>&1 &
callers=$!
told() { [[ -e $dir/enough ]] || (($(grep -c "$1" "$dir/callers.log") >= $2)); }
soon told ' by ' 5
holds "five callers have their first answers" test ! -e "$dir/enough"
configure '.backends[0].command += ["--alias", "second"]'
soon told 'pieces of second' 1
holds "after an edit of its entry, a second llama.cpp has taken chat over" grep 'pieces of second' "$dir/callers.log"
touch "$dir/enough"
holds "no request failed, and every answer was right" wait $callers
holds "the first llama.cpp has ended" soon eval '(($(ls "$machine"/data/agent/servers | wc -l) == 2))'
holds "the agent has no trouble" soon status '.troubles == [] and .loading == []'
cat "$dir/callers.log"
