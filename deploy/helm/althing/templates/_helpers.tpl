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

{{/* Takes root, role, name, ports, values, probes, and items (the keys of a Secret, by folder, where a role needs only some). */}}
{{- define "althing.workload" -}}
{{- $image := .root.Values.image -}}
{{- $secret := .root.Values.secret | default .root.Release.Name -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .name | quote }}
  labels: {{- include "althing.labels" . | nindent 4 }}
spec:
  # A node or an agent has one identity and one data directory.
  replicas: 1
  serviceName: {{ .name | quote }}
  # With the default, a pod that is not ready is never replaced by an update.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "althing.selector" . | nindent 6 }}
  template:
    metadata:
      # Without the chart's version, which would restart the pod at every upgrade.
      labels: {{- include "althing.selector" . | nindent 8 }}
      annotations: {{- toYaml .values.podAnnotations | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 150
      imagePullSecrets: {{- toYaml $image.pullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml .values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .values.tolerations | nindent 8 }}
      affinity: {{- toYaml .values.affinity | nindent 8 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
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
      volumes:
        # 288 is 0440: Althing takes a secret that root owns and that only its group may read.
        - name: machine
          secret: {secretName: {{ $secret | quote }}, defaultMode: 288}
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
