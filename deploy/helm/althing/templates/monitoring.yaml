{{- $monitoring := .Values.monitoring }}
{{- $secret := include "althing.secret" . }}
{{- if $monitoring.podMonitors }}
{{- $token := $monitoring.nodeTokenSecret | required "monitoring.podMonitors needs monitoring.nodeTokenSecret, a Secret whose key `token` has a token from `althing token issue prometheus`" }}
{{- $targets := list (dict "role" "node" "port" "api" "scheme" "HTTPS" "host" "localhost" "token" (dict "name" $token "key" "token")) }}
{{- if .Values.agent.enabled }}
{{- $targets = append $targets (dict "role" "agent" "port" "operations" "scheme" (include "althing.scheme" .) "host" (print $secret "-operations") "token" (dict "name" (print $secret "-agent") "key" "operations.token")) }}
{{- end }}
{{- range $targets }}
{{- $own := dict "root" $ "role" .role }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: "{{ $.Release.Name }}-{{ .role }}"
  labels: {{ merge (include "althing.labels" $own | fromYaml) $monitoring.labels | toJson }}
spec:
  selector:
    matchLabels: {{- include "althing.selector" $own | nindent 6 }}
  podMetricsEndpoints:
    - port: {{ .port }}
      interval: {{ $monitoring.interval | quote }}
      scheme: {{ lower .scheme }}
      authorization: {credentials: {{ toJson .token }}}
      {{- if eq .scheme "HTTPS" }}
      tlsConfig:
        serverName: {{ .host | quote }}
        ca: {secret: {name: "{{ $secret }}-tls", key: authorities.pem}}
      {{- end }}
      relabelings:
        # The alerts select jobs by this name. A pod's name outlasts its address.
        - {action: replace, targetLabel: job, replacement: "althing-{{ .role }}{{ $monitoring.jobSuffix }}"}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{ merge (include "althing.labels" (dict "root" . "role" "node") | fromYaml) $monitoring.labels | toJson }}
{{- /* alerts.yml is a link to deploy/monitoring; a checkout without links has its path as text. */}}
spec:
  groups: {{- (.Files.Get "alerts.yml" | fromYaml).groups | required "the chart's alerts.yml must lead to deploy/monitoring/alerts.yml" | toYaml | nindent 4 }}
{{- end }}
