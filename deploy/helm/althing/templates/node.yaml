{{- $port := int .Values.node.port }}
{{- $node := dict "root" . "role" "node" "name" .Release.Name "ports" (dict "raft" $port "api" (add $port 1)) }}
{{- $probes := dict "live" (dict "scheme" "HTTPS" "port" "api" "path" "/healthz") "ready" (dict "scheme" "HTTPS" "port" "api" "path" "/readyz") }}
# A node is ready only with a quorum, and it needs its Service to find one.
{{ include "althing.service" (merge (dict "service" .Values.node.service "always" true) $node) }}
---
{{ include "althing.workload" (merge (dict "values" .Values.node "replicas" 1 "sources" (list (dict "secret" (dict "name" (include "althing.secret" .)))) "probes" $probes "items" (dict "keys" list "tls" list "trust" list)) $node) }}
