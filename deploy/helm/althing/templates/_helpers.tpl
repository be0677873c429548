{{- define "althing.selector" -}}
app.kubernetes.io/name: althing
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .role }}
{{- end }}

{{- define "althing.labels" -}}
{{ include "althing.selector" . }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "althing.secret" -}}
{{ .Values.secret | default .Release.Name }}
{{- end }}

{{/* What the agents' ports speak. */}}
{{- define "althing.scheme" -}}
{{- $tls := lookup "v1" "Secret" .Release.Namespace (print (include "althing.secret" .) "-tls") }}
{{- $plain := and $tls (not (hasKey ($tls.data | default dict) "agent.pem")) }}
{{- .Values.agent.scheme | default (ternary "HTTPS" "HTTP" (not $plain)) }}
{{- end }}

{{/* Takes name and values. */}}
{{- define "althing.account" -}}
{{ .values.serviceAccount.name | default .name }}
{{- end }}

{{/* Takes root, role, name, ports (name to number), service, and always (whether pods that are not ready get traffic). */}}
{{- define "althing.service" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ .name | quote }}
  labels: {{- include "althing.labels" . | nindent 4 }}
  annotations: {{- toYaml (.service.annotations | default dict) | nindent 4 }}
spec:
  type: {{ .service.type }}
  {{- with .service.loadBalancerIP }}
  loadBalancerIP: {{ . | quote }}
  {{- end }}
  publishNotReadyAddresses: {{ .always }}
  selector: {{- include "althing.selector" . | nindent 4 }}
  ports:
    {{- range $name, $port := .ports }}
    - {name: {{ $name }}, port: {{ $port }}, targetPort: {{ $name }}}
    {{- end }}
{{- end }}

{{/* Takes root, role, name, ports, values, replicas, probes, token (whether it asks the API server), sources (of /etc/althing), and items (the keys of a Secret, by folder, where a role needs only some). */}}
{{- define "althing.workload" -}}
{{- $image := .root.Values.image -}}
{{- $secret := include "althing.secret" .root -}}
{{- if not .values.serviceAccount.name -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name | quote }}
  labels: {{- include "althing.labels" . | nindent 4 }}
  annotations: {{- toYaml .values.serviceAccount.annotations | nindent 4 }}
automountServiceAccountToken: false
---
{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .name | quote }}
  labels: {{- include "althing.labels" . | nindent 4 }}
spec:
  # Each pod has an identity and a data directory of its own.
  replicas: {{ .replicas }}
  minReadySeconds: {{ ternary 15 0 (gt (int .replicas) 1) }}
  serviceName: {{ .name | quote }}
  # With the default, a pod that is not ready is never replaced by an update.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "althing.selector" . | nindent 6 }}
  template:
    metadata:
      # Without the chart's version, which would restart the pod at every upgrade.
      labels: {{ merge (include "althing.selector" . | fromYaml) .values.podLabels | toJson }}
      annotations: {{- toYaml .values.podAnnotations | nindent 8 }}
    spec:
      serviceAccountName: {{ include "althing.account" . | quote }}
      automountServiceAccountToken: {{ .token | default false }}
      {{- with .values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 150
      imagePullSecrets: {{- toYaml $image.pullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml .values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .values.tolerations | nindent 8 }}
      affinity: {{- toYaml .values.affinity | nindent 8 }}
      {{- if .values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- toYaml .values.topologySpreadConstraints | nindent 8 }}
      {{- else if gt (int .replicas) 1 }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "althing.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers: {{- toYaml .values.initContainers | nindent 8 }}
      containers:
        - name: {{ .role }}
          image: "{{ $image.repository }}-{{ .role }}:{{ .values.imageTag | default $image.tag | default .root.Chart.AppVersion }}"
          imagePullPolicy: {{ $image.pullPolicy }}
          env: {{- toYaml .values.env | nindent 12 }}
          resources: {{- toYaml .values.resources | nindent 12 }}
          ports:
            {{- range $name, $port := .ports }}
            - {name: {{ $name }}, containerPort: {{ $port }}}
            {{- end }}
          startupProbe: {httpGet: {{ toJson .probes.live }}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 120}
          livenessProbe: {httpGet: {{ toJson .probes.live }}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {{ toJson .probes.ready }}, periodSeconds: 5, timeoutSeconds: 5}
          {{- if gt (int .replicas) 1 }}
          # Load balancers learn a moment later that the pod ends.
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: machine, mountPath: /etc/althing, readOnly: true}
            {{- range $folder, $_ := .items }}
            - {name: {{ $folder }}, mountPath: /etc/althing/{{ $folder }}, readOnly: true}
            {{- end }}
            - {name: data, mountPath: /etc/althing/data}
            - {name: tmp, mountPath: /tmp}
            {{- range .values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
        {{- range .values.sidecars }}
        - {{ toJson . }}
        {{- end }}
      volumes:
        # 288 is 0440: Althing takes a secret that root owns and that only its group may read.
        - name: machine
          projected: {sources: {{ toJson .sources }}, defaultMode: 288}
        {{- range $folder, $keys := .items }}
        - name: {{ $folder }}
          secret:
            secretName: {{ $secret }}-{{ $folder }}
            defaultMode: 288
            {{- with $keys }}
            # Only an agent with HTTPS has a certificate. The process names a file that it needs and lacks.
            optional: true
            items:
              {{- range . }}
              - {key: {{ . }}, path: {{ . }}}
              {{- end }}
            {{- end }}
        {{- end }}
        - {name: tmp, emptyDir: {}}
        {{- range .values.volumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .values.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests: {storage: {{ .values.storage.size | quote }}}
{{- end }}
