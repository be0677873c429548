{{- if and .Values.agent.enabled .Values.agent.rbac.create }}
{{- $rbac := .Values.agent.rbac }}
{{- $agent := dict "root" . "role" "agent" "name" (print .Release.Name "-agent") "values" .Values.agent }}
{{- range $rbac.namespaces | default (list .Release.Namespace) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $agent.name | quote }}
  namespace: {{ . | quote }}
  labels: {{- include "althing.labels" $agent | nindent 4 }}
rules:
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, create, patch, delete]}
  - {apiGroups: [""], resources: [services], verbs: [get, list, create, patch, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes, grpcroutes]
    verbs: [get, list, watch, patch]
    {{- with $rbac.routes }}
    resourceNames: {{ toJson . }}
    {{- end }}
  - {apiGroups: [serving.kserve.io], resources: [inferenceservices], verbs: [get, list, watch, create, patch, delete]}
  {{- range $rbac.extraRules }}
  - {{ toJson . }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $agent.name | quote }}
  namespace: {{ . | quote }}
  labels: {{- include "althing.labels" $agent | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $agent.name | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "althing.account" $agent | quote }}, namespace: {{ $.Release.Namespace | quote }}}
{{- end }}
{{- end }}
