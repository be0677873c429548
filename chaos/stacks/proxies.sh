# Starts Envoy and HAProxy as their guides say. Part of chaos/stacks.sh.
# The functions take KIND (envoy or haproxy), an agent's folder MACHINE, and FIRST of three ports in a row: the agent's listener and two proxies.

declare -A proxy

# from_guide KIND NUMBER MACHINE FIRST PROXY: a block of the guide, with the paths and ports of this run. The first server has the port after the proxies.
from_guide() {
  block "$1" "$2" | sed -E "s,/run/haproxy/admin,$3/proxy-$5,; s,/var/lib/althing,$3,; s/:(7704|8080|8001)\b|value: (7704|8080)\b/&@/g
    s/7704@/$4/g; s/8080@/$(($4 + $5))/g; s/8001@/$(($4 + 3))/g"
}

# backend MACHINE MODEL VERSION ADDRESS: for the HAProxys that start from now on
backend() { [[ $2-$3 == rank-v1 ]] || printf 'backend %s-%s\n  server one %s\n' "${@:2}" >>"$1/backends.cfg"; }

# start_proxy KIND MACHINE FIRST NUMBER [SED]: proxy 1 or 2, at port FIRST + NUMBER; ${proxy[PORT]} is its process
start_proxy() {
  local own=$2/proxy-$4 command
  command=$(sed -n 's/^\*\*2\. Start [^`]*`\([^`]*\)`.*/\1/p' "docs/guides/$1.md")
  mkdir -p "$own"
  if [[ $1 == envoy ]]; then
    from_guide "$1" 2 "$2" "$3" "$4" | sed "${5:-}" >"$own/envoy.yaml"
    command+=" --concurrency 1 --disable-hot-restart -l warn"
  else
    from_guide "$1" 2 "$2" "$3" "$4" | sed "${5:-}" | cat - "$2/backends.cfg" >"$own/haproxy.cfg"
  fi
  (cd "$own" && HOSTNAME=proxy-$4 && eval "exec $command") >>"$own.log" 2>&1 &
  proxy[$(($3 + $4))]=$!
  soon listens $(($3 + $4))
}
