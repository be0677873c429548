# See docs/operate/containers.md.

# The name with which those of `althing cluster secrets` begin. Default: the release's name.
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
  # The port in the node's address. The API has the next one, the gateway, the operations port and the versions' files the three after that.
  port: 7700
  # Other regions must reach this Service, which is named after the release, at the node's address.
  service: {type: ClusterIP, annotations: {}, loadBalancerIP: ""}
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: 500m, memory: 1536Mi}
    limits: {memory: 1536Mi}
  # For example: [{name: ALTHING_JVM_OPTS, value: -Xmx1g}]
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podLabels: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  # `name` is an account that exists. Without it the chart makes one, with these annotations, such as eks.amazonaws.com/role-arn.
  serviceAccount: {name: "", annotations: {}}
  initContainers: []
  sidecars: []
  volumes: []
  volumeMounts: []

agent:
  # false for a further node of a region that has its agent.
  enabled: true
  # Up to 16. They spread over machines and zones, unless topologySpreadConstraints says otherwise.
  replicas: 2
  disruptionBudget: {enabled: true, maxUnavailable: 1}
  # false if routers serve all models: a pod is then ready although its gateway serves none.
  gateway: true
  # The region's policy, as with --set-file. Default: the ConfigMap SECRET-policy.
  policy: ""
  # More files beside agent.json, such as the templates of workloads: {digits.yaml: TEXT}
  files: {}
  # More ports of the Service RELEASE-operations, also those of sidecars: {verdicts: 7705}
  ports: {}
  # Lets the agents make workloads and set the weights of routes.
  rbac:
    create: false
    # Default: the release's.
    namespaces: []
    # The names of the routes that they may change. Default: all.
    routes: []
    # For other kinds in a template, such as a HorizontalPodAutoscaler.
    extraRules: []
  # Default: image.tag. It holds the agent at its build while the nodes are upgraded.
  imageTag: ""
  # What the gateway speaks, for the probes. Default: HTTPS, but HTTP if Helm finds the Secret RELEASE-tls without an agent.pem.
  scheme: ""
  # The Service RELEASE-agent is the gateway. The operations port has its own, RELEASE-operations, inside the Kubernetes cluster.
  service: {type: ClusterIP, annotations: {}, loadBalancerIP: ""}
  storage: {size: 20Gi, className: ""}
  # ONNX models run in the agent's container. Above three quarters of the limit, idle versions are unloaded (`totalModelMemory` of agent.json).
  # One process may use `modelMemory` (`cluster secrets` sets 1024 MiB). The default fits 500 small models with their rollback targets,
  # or one large model, which has three versions in a rollout: the stable one, the canary and the rollback target.
  resources:
    requests: {cpu: 500m, memory: 4Gi}
    limits: {memory: 4Gi}
  env: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podLabels: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  # `name` is an account that exists. Without it the chart makes one, with these annotations, such as eks.amazonaws.com/role-arn.
  serviceAccount: {name: "", annotations: {}}
  initContainers: []
  sidecars: []
  volumes: []
  volumeMounts: []

# Closes all other ports. Each list has the peers of a NetworkPolicy that may reach the port; an empty one lets anybody.
networkPolicy:
  enabled: true
  # Other regions, your commands and Prometheus. The region's agents may always.
  node: []
  gateway: []
  # Also for agent.ports.
  operations: []
  # Egress rules. With any, agents reach only these, DNS, each other and the port of the nodes' API.
  agentEgress: []

# For the Prometheus Operator.
monitoring:
  podMonitors: false
  # A Secret whose key `token` has a token from `althing token issue prometheus`.
  nodeTokenSecret: ""
  interval: 15s
  # Keeps clusters apart that share a Prometheus, such as -staging.
  jobSuffix: ""
  # The alerts of deploy/monitoring. Set it in one release for each Prometheus.
  rules: false
  # Those by which your Prometheus selects monitors and rules, such as {release: kube-prometheus-stack}.
  labels: {}
