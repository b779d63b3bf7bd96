# Runs three coordinators on one machine, for evaluation and tests. See docs/operations/deployment.md for the
# commands that create the certificates and bootstrap the cluster.
name: baton

x-coordinator: &coordinator
  image: ${IMAGE:?set IMAGE to the name of the Baton image}
  restart: unless-stopped

# Some versions of Compose cannot copy an inline configuration into a container whose user has a group.
x-configuration: &configuration ./compose-coordinator.yaml:/etc/baton/baton.yaml:ro

services:
  n1:
    <<: *coordinator
    environment: {BATON_NODE_ID: n1}
    volumes: ["n1:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro", *configuration]
  n2:
    <<: *coordinator
    environment: {BATON_NODE_ID: n2}
    volumes: ["n2:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro", *configuration]
  n3:
    <<: *coordinator
    environment: {BATON_NODE_ID: n3}
    volumes: ["n3:/var/lib/baton", "./coordinator-compose:/etc/baton/tls:ro", *configuration]
  # The CLI, for example "docker compose run --rm cli status". The profile keeps "up" from starting it.
  cli:
    image: ${IMAGE}
    profiles: [cli]
    command: [status]
    environment: {BATON_ENDPOINTS: "n1:7000,n2:7000,n3:7000", BATON_CREDENTIALS: /etc/baton/tls}
    volumes: ["./admin:/etc/baton/tls:ro"]

volumes: {n1: {}, n2: {}, n3: {}}
