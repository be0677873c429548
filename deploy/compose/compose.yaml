# Three regions on one machine, to try Althing. See docs/operate/containers.md.
# All containers share the volume `town`, with every key: do not run production this way.
# The gateways speak plain HTTP: they are published on 127.0.0.1 only.
name: althing

x-service: &service
  volumes: [town:/town]
  read_only: true
  tmpfs: ["/tmp:exec,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  init: true
  pull_policy: never

x-server: &server
  <<: *service
  restart: unless-stopped
  stop_grace_period: 150s
  depends_on:
    init: {condition: service_completed_successfully}

x-node: &node
  <<: *server
  image: ${ALTHING_IMAGE:-althing}-node:${ALTHING_TAG:-local}

x-agent: &agent
  <<: *server
  image: ${ALTHING_IMAGE:-althing}-agent:${ALTHING_TAG:-local}

services:
  init:
    <<: *service
    image: ${ALTHING_IMAGE:-althing}:${ALTHING_TAG:-local}
    entrypoint: [bash, -c]
    command:
      - >-
        test -f endpoints.json || althing cluster init . --cluster-id town --agent-host '{node}-agent' --gateways http
        --seed us-1.us-east@us-1:7700 --seed eu-1.eu-west@eu-1:7700 --seed ap-1.ap-south@ap-1:7700

  # docker compose run --rm cli status
  cli:
    <<: *service
    image: ${ALTHING_IMAGE:-althing}:${ALTHING_TAG:-local}
    environment: {ALTHING_TARGET: /town/endpoints.json}
    profiles: [tools]

  us-1:
    <<: *node
    command: [--config, /town/machines/us-1/node.json]
    ports: ["127.0.0.1:7701:7701"]
  us-1-agent:
    <<: *agent
    command: [--config, /town/machines/us-1/agent.json]
    ports: ["127.0.0.1:7702:7702", "127.0.0.1:7703:7703"]

  eu-1:
    <<: *node
    command: [--config, /town/machines/eu-1/node.json]
    ports: ["127.0.0.1:7711:7701"]
  eu-1-agent:
    <<: *agent
    command: [--config, /town/machines/eu-1/agent.json]
    ports: ["127.0.0.1:7712:7702", "127.0.0.1:7713:7703"]

  ap-1:
    <<: *node
    command: [--config, /town/machines/ap-1/node.json]
    ports: ["127.0.0.1:7721:7701"]
  ap-1-agent:
    <<: *agent
    command: [--config, /town/machines/ap-1/agent.json]
    ports: ["127.0.0.1:7722:7702", "127.0.0.1:7723:7703"]

volumes:
  town:
