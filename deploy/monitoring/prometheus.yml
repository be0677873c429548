# A Prometheus on a machine of a cluster made as docs/operate/install.md says; regions of `althing up` have their API at 7700 and the agent at 7707. Make a token for it: althing token issue prometheus (it needs no role).
global: {evaluation_interval: 15s}
rule_files: [alerts.yml]
scrape_configs:
  - job_name: althing-node
    scrape_interval: 15s
    scheme: https
    authorization: {credentials_file: prometheus.token}
    tls_config: {ca_file: authorities.pem}
    static_configs: [{targets: ["127.0.0.1:7701"]}]
  - job_name: althing-agent
    scrape_interval: 15s
    authorization: {credentials_file: operations.token}
    static_configs: [{targets: ["127.0.0.1:7703"]}]
