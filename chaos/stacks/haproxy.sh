# The run of docs/guides/haproxy.md. Part of chaos/stacks.sh.
kind=haproxy
source "$home/chaos/stacks/behind-proxy.sh"
