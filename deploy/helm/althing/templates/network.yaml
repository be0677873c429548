{{- if .Values.networkPolicy.enabled }}
{{- $allowed := .Values.networkPolicy }}
{{- $node := dict "root" . "role" "node" }}
{{- $agent := dict "root" . "role" "agent" }}
{{- $agents := dict "podSelector" (dict "matchLabels" (include "althing.selector" $agent | fromYaml)) }}
{{- $nodes := dict "podSelector" (dict "matchLabels" (include "althing.selector" $node | fromYaml)) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "althing.labels" $node | nindent 4 }}
spec:
  podSelector: {{ toJson $nodes.podSelector }}
  policyTypes: [Ingress]
  ingress:
    - {ports: [{port: raft}, {port: api}], from: {{ toJson $allowed.node }}}
    - {ports: [{port: api}], from: [{{ toJson $agents }}]}
{{- if .Values.agent.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "{{ .Release.Name }}-agent"
  labels: {{- include "althing.labels" $agent | nindent 4 }}
spec:
  podSelector: {{ toJson $agents.podSelector }}
  policyTypes: [Ingress{{ if $allowed.agentEgress }}, Egress{{ end }}]
  ingress:
    - {ports: [{port: gateway}], from: {{ toJson $allowed.gateway }}}
    # The agents pool their evidence over this port.
    - {ports: [{port: gateway}], from: [{{ toJson $agents }}]}
    - ports: [{port: operations}{{ range $name, $_ := .Values.agent.ports }}, {port: {{ $name | quote }}}{{ end }}]
      from: {{ toJson $allowed.operations }}
    {{- if .Values.agent.rbac.create }}
    - ports: [{port: files}]
      from:
        - podSelector: {matchExpressions: [{key: althing.io/workload, operator: Exists}]}
          namespaceSelector:
            matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: {{ .Values.agent.rbac.namespaces | default (list .Release.Namespace) | toJson }}}]
    {{- end }}
  {{- with $allowed.agentEgress }}
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    # The nodes of all regions.
    - ports: [{port: {{ add (int $.Values.node.port) 1 }}}]
    - to: [{{ toJson $agents }}]
    {{- range . }}
    - {{ toJson . }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
