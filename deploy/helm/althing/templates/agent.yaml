{{- if .Values.agent.enabled }}
{{- $values := .Values.agent }}
{{- $name := print .Release.Name "-agent" }}
{{- $secret := include "althing.secret" . }}
{{- $port := int .Values.node.port }}
{{- $gateway := dict "gateway" (add $port 2) }}
{{- $operations := merge (dict "operations" (add $port 3)) $values.ports }}
{{- $files := ternary (dict "files" (add $port 4)) dict $values.rbac.create }}
{{- $agent := dict "root" . "role" "agent" "name" $name }}
{{- $probe := dict "scheme" (include "althing.scheme" .) "port" "gateway" }}
{{- $probes := dict "live" (merge (dict "path" "/v2/health/live") $probe) "ready" (merge (dict "path" (ternary "/v2/health/ready" "/v2/health/live" $values.gateway)) $probe) }}
{{- $items := dict "keys" (list "region.key") "tls" (list "authorities.pem" "agent.pem" "agent.key") }}
{{- $texts := merge (ternary (dict "policy.yaml" $values.policy) dict (ne $values.policy "")) $values.files }}
{{- $sources := list (dict "secret" (dict "name" (print $secret "-agent"))) }}
{{- if not (hasKey $texts "policy.yaml") }}
{{- $sources = append $sources (dict "configMap" (dict "name" (print $secret "-policy"))) }}
{{- end }}
{{- if $texts }}
{{- $sources = append $sources (dict "configMap" (dict "name" $name)) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name | quote }}
  labels: {{- include "althing.labels" $agent | nindent 4 }}
data: {{- toYaml $texts | nindent 2 }}
---
{{- end }}
{{ include "althing.service" (merge (dict "service" $values.service "always" false "ports" $gateway) $agent) }}
---
{{ include "althing.service" (merge (dict "name" (print .Release.Name "-operations") "service" (dict "type" "ClusterIP") "always" (eq (int $values.replicas) 1) "ports" $operations) $agent) }}
---
{{- if $files }}
# A version's pods fetch its files here, before any agent can be ready.
{{ include "althing.service" (merge (dict "name" (print .Release.Name "-files") "service" (dict "type" "ClusterIP") "always" true "ports" $files) $agent) }}
---
{{- end }}
# Agents have pods of their own, so that they serve while their node is down or has no quorum.
{{ include "althing.workload" (merge (dict "values" $values "replicas" $values.replicas "probes" $probes "sources" $sources "items" $items "token" $values.rbac.create "ports" (merge dict $gateway $operations $files)) $agent) }}
{{- if and $values.disruptionBudget.enabled (gt (int $values.replicas) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name | quote }}
  labels: {{- include "althing.labels" $agent | nindent 4 }}
spec:
  maxUnavailable: {{ $values.disruptionBudget.maxUnavailable }}
  # An agent that serves nothing yet must not hold up a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "althing.selector" $agent | nindent 6 }}
{{- end }}
{{- end }}
