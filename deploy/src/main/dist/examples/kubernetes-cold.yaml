# Cold standby: the command runs only in the active one of two pods. The image must contain the command, Java 17 and
# /opt/baton.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jobs
spec:
  replicas: 2
  selector:
    matchLabels: {app: jobs}
  template:
    metadata:
      labels: {app: jobs}
    spec:
      # Must exceed --stop-grace.
      terminationGracePeriodSeconds: 30
      containers:
        - name: jobs
          image: example.org/jobs:1
          command:
            - /opt/baton/bin/baton
            - run
            - jobs
            - --address=$(POD_IP):8080
            - --http=0.0.0.0:7080
            - --
            - /usr/bin/my-scheduler
            - --port=8080
          env:
            - name: BATON_ENDPOINTS
              value: baton-0.baton:7000,baton-1.baton:7000,baton-2.baton:7000
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
          ports:
            - {name: http, containerPort: 8080}
            - {name: role, containerPort: 7080}
          # The probes query the supervisor. /ready succeeds on a healthy member whether it is active or passive, so a
          # rollout does not wait for a pod to become active.
          startupProbe:
            httpGet: {path: /ready, port: role}
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /ready, port: role}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /live, port: role}
            periodSeconds: 10
