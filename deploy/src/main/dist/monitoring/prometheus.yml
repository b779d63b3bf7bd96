# Prometheus for one cluster of Baton. The rules and the dashboard go by the job name "baton", and by the label
# "cluster", which has to be the same on coordinators and members.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: baton
    static_configs:
      - targets: ["n1:7001", "n2:7001", "n3:7001"]
        labels: {cluster: prod}

  # Agents and supervisors, at their HTTP ports.
  - job_name: baton-members
    static_configs:
      - targets: ["node-1:7080", "node-2:7080"]
        labels: {cluster: prod}
