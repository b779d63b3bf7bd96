# Programs that look suspicious, but work. README.md describes the keys.

- name: java-idle-consumer
  run: java Healthy idle-consumer
  silent: true
- name: java-long-batch
  run: java Healthy long-batch
  silent: true
- name: java-slow-start
  run: java Healthy slow-start
- name: java-gc-pauses
  run: java Healthy gc-pauses
- name: java-contention
  run: java Healthy contention
- name: java-try-lock
  run: java Healthy try-lock
- name: java-unrelated-deadlock
  run: java Healthy unrelated-deadlock
- name: java-delegation
  run: java Healthy delegation
- name: spring-rare-job
  run: spring SpringJobs RareJob
- name: python-idle-consumer
  run: python api.py idle-consumer
  options: --api
  silent: true
- name: python-busy-loop
  run: python api.py busy-loop
  options: --api
- name: node-idle-consumer
  run: node api.mjs idle-consumer
  options: --api
  silent: true
- name: node-busy-loop
  run: node api.mjs busy-loop
  options: --api
- name: go-ticker
  run: go ticker
  options: --api
- name: run-heavy-disk
  run: python commands.py heavy-disk
- name: run-slow-start
  run: python commands.py slow-start
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
- name: run-daemon
  run: python commands.py daemon
- name: warm-server
  run: python commands.py warm
  options: --warm --on-active http://127.0.0.1:8080/promote --on-passive http://127.0.0.1:8080/demote
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
