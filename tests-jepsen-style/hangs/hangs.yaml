# Programs that hang as in a public bug report. README.md describes the keys.

# Plain Java
- name: java-monitors
  run: java TaskHangs monitors
  evidence: transfer
  source: https://github.com/apache/dolphinscheduler/issues/7448
- name: java-class-init
  run: java TaskHangs class-init
  evidence: Shape\.<clinit>|drawShape
  source: https://github.com/square/javapoet/issues/799
- name: java-socket-read
  run: java TaskHangs socket-read
  database: fenced
  evidence: fetchFromPeer
  source: https://github.com/mixpanel/mixpanel-java/issues/12
- name: java-full-pipe
  run: java TaskHangs full-pipe
  evidence: runTool
  source: https://github.com/oshi/oshi/issues/95
- name: java-dead-consumer
  run: java TaskHangs dead-consumer
  evidence: enqueue
  source: https://github.com/apache/maven-indexer/pull/314
- name: java-reentrant-locks
  run: java TaskHangs reentrant-locks
  evidence: flushStream
  source: https://github.com/jetty/jetty.project/issues/11447
- name: java-executor
  run: java TaskHangs executor
  evidence: runQueries
  source: https://github.com/instituutnederlandsetaal/BlackLab/issues/168
- name: java-slot-locks
  run: java TaskHangs slot-locks
  settings: {mode: sharded, slots: 2}
  evidence: redeliver
  source: https://github.com/apache/pulsar/issues/10767
- name: java-slot-regex
  run: java TaskHangs slot-regex
  settings: {mode: sharded, slots: 2}
  evidence: parseRecord
  source: https://github.com/grobidOrg/grobid/issues/867
- name: java-dead-dispatcher
  run: java ListenerHangs dead-dispatcher
  evidence: dispatchEvents
  source: https://github.com/killbill/killbill-commons/issues/73
- name: java-on-passive
  run: java ListenerHangs on-passive
  fault: demotion
  evidence: closeConnector
  source: https://github.com/OpenHFT/Chronicle-Network/issues/93

# Spring
- name: spring-read
  run: spring SpringJobs Poller
  evidence: fetchFromPeer
  source: https://github.com/spring-projects/spring-boot/issues/5253
- name: spring-deadlock
  run: spring SpringJobs TwoJobs --spring.task.scheduling.pool.size=2
  evidence: refreshScopes|createBean
  source: https://github.com/micronaut-projects/micronaut-core/issues/7237
- name: spring-hikari
  run: spring SpringJobs LeakyImporter
  database: plain
  evidence: importRows
  source: https://github.com/brettwooldridge/HikariCP/issues/1109
- name: spring-starved-scheduler
  run: spring SpringJobs SharedScheduler
  evidence: fetchFromPeer|exportMetrics
  source: https://github.com/spring-projects/spring-boot/issues/4698
- name: spring-on-active
  run: spring SpringJobs Subscriber
  fault: promotion
  evidence: fetchFromPeer
  source: https://github.com/dustismo/TrendrrBeanstalk/issues/23

# Python, Node and Go, with the shipped clients
- name: python-lock
  run: python api.py lock
  options: --api
  evidence: read_result
  source: https://github.com/amoffat/sh/issues/564
- name: python-read
  run: python api.py read
  options: --api
  evidence: fetch_from_peer
  source: https://github.com/psf/requests/issues/4624
- name: python-regex
  run: python api.py regex
  options: --api
  evidence: parse_record
  source: https://github.com/python/cpython/issues/137765
- name: python-dead-thread
  run: python api.py dead-thread
  options: --api
  evidence: await_result
  source: https://github.com/tilezen/tilequeue/issues/131
- name: python-event-loop
  run: python api.py event-loop
  options: --api
  evidence: handle_message
  source: https://github.com/SFUAnime/Ren/issues/365
- name: node-regex
  run: node api.mjs regex
  options: --api
  evidence: parseRecord
  source: https://github.com/nodejs/node/issues/9337
- name: node-exec-sync
  run: node api.mjs exec-sync
  options: --api
  evidence: probePeer
  source: https://github.com/louislam/uptime-kuma/pull/4123
- name: node-pool
  run: node api.mjs pool
  options: --api
  evidence: runQuery
  source: https://github.com/brianc/node-postgres/issues/2704
- name: go-rwmutex
  run: go rwmutex
  options: --api
  evidence: countObjects
  source: https://github.com/l7mp/stunner-gateway-operator/pull/72
- name: go-channel
  run: go channel
  options: --api
  evidence: sendLine
  source: https://github.com/thoj/go-ircevent/issues/131
- name: go-http
  run: go http
  options: --api
  evidence: fetchFromPeer
  source: https://github.com/mozilla/crlite/issues/168

# Unmodified programs
- name: run-stopped
  run: python commands.py worker
  fault: stop
  evidence: 'stopped by a signal|nanosleep|pselect6'
  source: https://github.com/weihanglo/sfz/pull/66
- name: run-idle-client
  run: python commands.py server
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
  checks-time: 9
  fault: idle-client
  evidence: recvfrom
  source: https://github.com/python/cpython/issues/75820
- name: run-frozen-disk
  run: python commands.py journal
  fault: freeze
  evidence: '\b(write|fsync)\b'
  source: https://github.com/openzfs/zfs/issues/7484
- name: run-watchdog
  run: python commands.py daemon
  evidence: sendto
  source: https://github.com/systemd/systemd/issues/1505
- name: run-shell-curl
  run: sh poll.sh
  options: --spec-commands
  checks: {fresh: {command: [sh, -c, "find response -newermt '-10 seconds' | grep -q ."]}}
  checks-time: 19
  evidence: '\b(wait4|p?poll)\b'
  source: https://github.com/cloudfoundry-incubator/kubo-release/pull/378
- name: warm-full-pipe
  run: python commands.py warm
  options: --warm --on-active http://127.0.0.1:8080/promote --on-passive http://127.0.0.1:8080/demote
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
  checks-time: 9
  evidence: '\b(wait4|write|pipe_write)\b'
  source: https://github.com/MissionCriticalCloud/cosmic/pull/557

# Unmodified programs without a standby
- name: alone-stopped
  run: python commands.py server
  options: --restart-unhealthy
  members: 1
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
  checks-time: 9
  fault: stop
  evidence: 'stopped by a signal|\bp?poll\b'
  source: https://github.com/weihanglo/sfz/pull/66
- name: alone-idle-client
  run: python commands.py server
  options: --restart-unhealthy
  members: 1
  checks: {health: {http: "http://127.0.0.1:8080/health"}}
  checks-time: 9
  fault: idle-client
  evidence: recvfrom
  source: https://github.com/python/cpython/issues/75820
- name: alone-watchdog
  run: python commands.py daemon
  options: --restart-unhealthy
  members: 1
  evidence: sendto
  source: https://github.com/systemd/systemd/issues/1505
