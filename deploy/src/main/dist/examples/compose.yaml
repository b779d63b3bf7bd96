# Runs three coordinators on one machine, for evaluation and tests. Requires Compose 2.23.1 or later. See
# docs/operations/deployment.md for the commands that create the certificates and bootstrap the cluster.
name: baton

x-coordinator: &coordinator
  image: ${IMAGE:?set IMAGE to the name of the Baton image}
  restart: unless-stopped
  configs: [{source: baton, target: /etc/baton/baton.yaml}]

services:
  n1:
    <<: *coordinator
    environment: {BATON_NODE_ID: n1}
    volumes: ["n1:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro"]
  n2:
    <<: *coordinator
    environment: {BATON_NODE_ID: n2}
    volumes: ["n2:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro"]
  n3:
    <<: *coordinator
    environment: {BATON_NODE_ID: n3}
    volumes: ["n3:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro"]
  # The CLI, for example "docker compose run --rm cli status". The profile keeps "up" from starting it.
  cli:
    image: ${IMAGE}
    profiles: [cli]
    command: [status]
    environment: {BATON_ENDPOINTS: "n1:7000,n2:7000,n3:7000", BATON_CREDENTIALS: /etc/baton/tls}
    volumes: ["./admin:/etc/baton/tls:ro"]

volumes: {n1: {}, n2: {}, n3: {}}

configs:
  baton:
    content: |
      cluster: compose
      node:
        data-dir: /var/lib/baton
      coordinators:
        - {id: n1, api: "n1:7000", http: "n1:7001", raft: "n1:7002"}
        - {id: n2, api: "n2:7000", http: "n2:7001", raft: "n2:7002"}
        - {id: n3, api: "n3:7000", http: "n3:7001", raft: "n3:7002"}
      tls: {ca: /etc/baton/tls/ca.crt, cert: /etc/baton/tls/tls.crt, key: /etc/baton/tls/tls.key}
