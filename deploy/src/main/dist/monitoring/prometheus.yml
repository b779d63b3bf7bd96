# Example Prometheus configuration for one Baton cluster. The alert rules and the dashboard depend on the job name
# "baton" and on the label "cluster", which must have the same value for coordinators and members.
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

  # The HTTP ports of agents and supervisors.
  - job_name: baton-members
    static_configs:
      - targets: ["node-1:7080", "node-2:7080"]
        labels: {cluster: prod}
