{{- if .Values.agent.enabled }}
{{- $gateway := add (int .Values.node.port) 2 }}
{{- $operations := add (int .Values.node.port) 3 }}
{{- $agent := dict "root" . "role" "agent" "name" (print .Release.Name "-agent") }}
{{- $tls := lookup "v1" "Secret" .Release.Namespace (print (.Values.secret | default .Release.Name) "-tls") }}
{{- $plain := and $tls (not (hasKey ($tls.data | default dict) "agent.pem")) }}
{{- $probe := dict "scheme" (.Values.agent.scheme | default (ternary "HTTPS" "HTTP" (not $plain))) "port" "gateway" }}
{{- $probes := dict "live" (merge (dict "path" "/v2/health/live") $probe) "ready" (merge (dict "path" "/v2/health/ready") $probe) }}
{{- $items := dict "keys" (list "region.key") "tls" (list "authorities.pem" "agent.pem" "agent.key") }}
{{ include "althing.service" (merge (dict "service" .Values.agent.service "always" false "ports" (dict "gateway" $gateway)) $agent) }}
---
{{ include "althing.service" (merge (dict "name" (print .Release.Name "-operations") "service" (dict "type" "ClusterIP") "always" true "ports" (dict "operations" $operations)) $agent) }}
---
# The agent has a pod of its own, so that it serves while its node is down or has no quorum.
{{ include "althing.workload" (merge (dict "values" .Values.agent "probes" $probes "items" $items "ports" (dict "gateway" $gateway "operations" $operations)) $agent) }}
{{- end }}
