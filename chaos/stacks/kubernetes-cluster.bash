# A Kubernetes cluster without containers, in the caller's own network namespace. Part of chaos/stacks/kubernetes.sh.
# The API server, the controller manager, Traefik and Prometheus are real; kubelet.py plays the rest.

host=10.244.0.1
export KUBECONFIG=$dir/admin.kubeconfig KUBECACHEDIR=$dir/kubectl HELM_CACHE_HOME=$dir/helm HELM_CONFIG_HOME=$dir/helm

# kubeconfig FILE TOKEN
kubeconfig() {
  (umask 077 && jq -n --arg token "$2" --arg authority "$dir/api/apiserver.crt" --arg server "https://$host:6443" '{apiVersion: "v1", kind: "Config",
    "current-context": "c", contexts: [{name: "c", context: {cluster: "c", user: "u", namespace: "models"}}], users: [{name: "u", user: {token: $token}}],
    clusters: [{name: "c", cluster: {server: $server, "certificate-authority": $authority}}]}' >"$1")
}

start_api_server() {
  ip link set lo up
  ip link add pods up type bridge
  ip address add "$host/24" dev pods
  admin=$(openssl rand -hex 16)
  echo "$admin,admin,admin,system:masters" >"$dir/tokens.csv"
  openssl genrsa -out "$dir/accounts.key" 2048 2>/dev/null
  kubeconfig "$KUBECONFIG" "$admin"
  etcd --data-dir "$dir/etcd" --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
    --listen-peer-urls http://127.0.0.1:2380 >"$dir/etcd.log" 2>&1 &
  # Its cache needs a newer etcd than Debian's. At its end it would wait for etcd, which ends too.
  (trap 'kill -KILL $!; wait' TERM; kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$dir/api" --bind-address $host --advertise-address $host \
    --token-auth-file "$dir/tokens.csv" --authorization-mode RBAC --service-account-issuer https://cluster.invalid \
    --service-account-key-file "$dir/accounts.key" --service-account-signing-key-file "$dir/accounts.key" \
    --service-cluster-ip-range 10.96.0.0/24 --watch-cache=false & wait) >"$dir/apiserver.log" 2>&1 &
}

start_controllers() {
  soon curl -fsS -o /dev/null --cacert "$dir/api/apiserver.crt" -H "Authorization: Bearer $admin" "https://$host:6443/readyz"
  printf '%s\0' "$cache"/definitions/gateway.* | xargs -0 -n 1 -P 0 kubectl create --validate=false -f >/dev/null
  soon kubectl get gatewayclasses,gateways,httproutes,grpcroutes >/dev/null
  # The first answer takes long, and kubectl gives up on it.
  soon kubectl get --raw /openapi/v2 >/dev/null
  kubectl create --validate=false -f - >/dev/null <<'YAML'
---
{apiVersion: v1, kind: Namespace, metadata: {name: models}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: traefik}, spec: {controllerName: traefik.io/gateway-controller}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec: {gatewayClassName: traefik, listeners: [{name: web, protocol: HTTP, port: 8000}]}
YAML
  kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --controllers deployment,replicaset,endpointslice,garbagecollector,serviceaccount >"$dir/controllers.log" 2>&1 &
  traefik --entrypoints.web.address=127.0.0.1:8000 --entrypoints.traefik.address=127.0.0.1:8082 --providers.kubernetesgateway=true \
    --providers.providersthrottleduration=100ms --metrics.prometheus=true --metrics.prometheus.buckets="$buckets" \
    --global.checknewversion=false >"$dir/traefik.log" 2>&1 &
  python3 chaos/stacks/kubelet.py "https://$host:6443" "$admin" "$dir/api/apiserver.crt" >"$dir/kubelet.log" 2>&1 &
  echo '{scrape_configs: [{job_name: traefik, scrape_interval: 1s, static_configs: [{targets: ["127.0.0.1:8082"]}]}]}' >"$dir/prometheus.yaml"
  prometheus --config.file "$dir/prometheus.yaml" --storage.tsdb.path "$dir/prometheus" --web.listen-address 127.0.0.1:9090 >"$dir/prometheus.log" 2>&1 &
}
