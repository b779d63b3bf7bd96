# The configuration of the three coordinators in compose.yaml.
cluster: compose
node:
  data-dir: /var/lib/baton
coordinators:
  - {id: n1, api: "n1:7000", http: "n1:7001", raft: "n1:7002"}
  - {id: n2, api: "n2:7000", http: "n2:7001", raft: "n2:7002"}
  - {id: n3, api: "n3:7000", http: "n3:7001", raft: "n3:7002"}
tls: {ca: /etc/baton/tls/ca.crt, cert: /etc/baton/tls/tls.crt, key: /etc/baton/tls/tls.key}
