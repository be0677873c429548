# The run of docs/guides/envoy.md. Part of chaos/stacks.sh.
kind=envoy
source "$home/chaos/stacks/behind-proxy.sh"
