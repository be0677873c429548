# See docs/CONTAINERS.md.

# The Secrets NAME, NAME-keys, NAME-tls and NAME-trust hold the machine's directory that `althing cluster init` wrote. Default: the release's name.
secret: ""

image:
  # The images are REPOSITORY-node and REPOSITORY-agent.
  repository: althing
  # Default: the chart's appVersion. Give a tag of digits alone with --set-string.
  tag: ""
  pullPolicy: IfNotPresent
  # For example: [{name: registry-login}]
  pullSecrets: []

node:
  # The port in the node's address. The API has the next one, the gateway and the operations port the two after that.
  port: 7700
  # Other regions must reach this Service, which is named after the release, at the node's address.
  service: {type: ClusterIP, annotations: {}, loadBalancerIP: ""}
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: 500m, memory: 640Mi}
    limits: {memory: 1536Mi}
  # For example: [{name: ALTHING_JVM_OPTS, value: -Xmx1g}]
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

agent:
  # false for a further node of a region that has its agent.
  enabled: true
  # Default: image.tag. It holds the agent at its build while the nodes are upgraded.
  imageTag: ""
  # What the gateway speaks, for the probes. Default: HTTPS, but HTTP if Helm finds the Secret RELEASE-tls without an agent.pem.
  scheme: ""
  # The Service RELEASE-agent is the gateway. The operations port has its own, RELEASE-operations, inside the Kubernetes cluster.
  service: {type: ClusterIP, annotations: {}, loadBalancerIP: ""}
  storage: {size: 20Gi, className: ""}
  # Each version that the agent runs is a process in its container, and may use `modelMemory` of agent.json (4096 MiB by default).
  # Keep the limit above their sum and the agent's own 1Gi, or one leaking model ends the whole pod.
  # The default fits one model, which has three versions in a rollout: the stable one, the canary and the rollback target.
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 14Gi}
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
