# Warm standby: the service runs in both pods, and is promoted and demoted through HTTP requests. The image must contain
# the service, Java 17 and /opt/baton.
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
            - --warm
            - --on-active=http://127.0.0.1:8080/promote
            - --on-passive=http://127.0.0.1:8080/demote
            - --
            - /usr/bin/my-service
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
