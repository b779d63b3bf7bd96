# shellcheck shell=bash disable=SC2154
# Starts the servers for scripts/with-servers. Each server NAME has three functions:
#   check_NAME  fails if the server is not installed, or downloads it
#   start_NAME  starts it in $dir/NAME, and exports its address
#   NAME_ready  checks whether it accepts clients

jvm_options=(-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1)
brokers=$root/tests-jepsen-style/target/brokers
brokers_pom=$root/scripts/with-servers.d/pom.xml

# download NAME: copies the jars of that Maven profile, unless it has done so since the POM changed.
download() {
  find_java
  ! cmp -s "$brokers_pom" "$brokers/$1/pom.xml" || return 0
  check_build_tools
  echo "Downloading $1 ..." >&2
  rm -rf "${brokers:?}/$1"
  mvn -q -B -ntp -f "$brokers_pom" "-P$1" "-DoutputDirectory=$brokers/$1" dependency:copy-dependencies >&2 ||
    fail "Maven could not download $1."
  cp "$brokers_pom" "$brokers/$1/pom.xml"
}

# ------------------------------------------------------------------ Kafka

check_kafka() { download kafka; }

# One node in KRaft mode. The replication factors are those of Kafka's own single-node configuration.
start_kafka() {
  local port controller kafka=("$java" "${jvm_options[@]}" -cp "$brokers/kafka/*")
  read -r port controller < <(free_ports 2)
  cat >"$dir/kafka/server.properties" <<CONFIG
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:$controller
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://127.0.0.1:$port,CONTROLLER://127.0.0.1:$controller
log.dirs=$dir/kafka/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
CONFIG
  prepare kafka "${kafka[@]}" kafka.tools.StorageTool format --cluster-id YmF0b24tdGVzdC1rYWZrYQ \
    --config "$dir/kafka/server.properties"
  launch kafka "${kafka[@]}" kafka.Kafka "$dir/kafka/server.properties"
  publish KAFKA_BOOTSTRAP_SERVERS "127.0.0.1:$port"
}

kafka_ready() { grep -q 'Kafka Server started' "$dir/kafka.log"; }

# ------------------------------------------------------------------ Artemis

check_artemis() { download artemis; }

# The broker would block producers if the disk is 90% full.
start_artemis() {
  local port
  port=$(free_ports 1)
  mkdir "$dir/artemis/etc"
  cat >"$dir/artemis/etc/broker.xml" <<CONFIG
<configuration xmlns="urn:activemq">
  <core xmlns="urn:activemq:core">
    <security-enabled>false</security-enabled>
    <journal-type>NIO</journal-type>
    <max-disk-usage>-1</max-disk-usage>
    <acceptors>
      <acceptor name="core">tcp://127.0.0.1:$port</acceptor>
    </acceptors>
  </core>
</configuration>
CONFIG
  launch artemis env -C "$dir/artemis" "$java" "${jvm_options[@]}" -cp "$brokers/artemis/*" \
    -Dorg.slf4j.simpleLogger.log.org.apache.activemq.audit=off org.apache.activemq.artemis.core.server.embedded.Main \
    "$dir/artemis"
  publish ARTEMIS_URL "tcp://127.0.0.1:$port"
}

artemis_ready() { grep -q 'AMQ221007' "$dir/artemis.log"; }

# ------------------------------------------------------------------ RabbitMQ

# Debian's wrapper on the PATH would switch to the user "rabbitmq" and use the system's directories.
rabbitmq=/usr/lib/rabbitmq/bin/rabbitmq-server

check_rabbitmq() { [[ -x $rabbitmq ]] || skip "RabbitMQ is not installed (apt install rabbitmq-server)."; }

# Erlang's port mapper is started here, because the node would otherwise leave one behind as a daemon.
start_rabbitmq() {
  local port distribution mapper home=$dir/rabbitmq
  read -r port distribution mapper < <(free_ports 3)
  echo "listeners.tcp.1 = 127.0.0.1:$port" >"$home/rabbitmq.conf"
  touch "$home/rabbitmq-env.conf"
  launch epmd epmd -address 127.0.0.1 -port "$mapper"
  await 30 "Erlang's port mapper to listen" is_listening "$mapper"
  # With RUNNING_UNDER_SYSTEMD the script replaces itself with the node, so that signals reach the node.
  launch rabbitmq env "HOME=$home" RUNNING_UNDER_SYSTEMD=true ERL_EPMD_ADDRESS=127.0.0.1 "ERL_EPMD_PORT=$mapper" \
    "ERL_AFLAGS=-kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none" \
    RABBITMQ_NODENAME=rabbit@localhost "RABBITMQ_DIST_PORT=$distribution" RABBITMQ_LOGS=- \
    "RABBITMQ_CONF_ENV_FILE=$home/rabbitmq-env.conf" "RABBITMQ_CONFIG_FILE=$home/rabbitmq.conf" \
    "RABBITMQ_ADVANCED_CONFIG_FILE=$home/advanced.config" "RABBITMQ_ENABLED_PLUGINS_FILE=$home/plugins" \
    "RABBITMQ_MNESIA_BASE=$home/data" "RABBITMQ_LOG_BASE=$home/log" "$rabbitmq"
  publish RABBITMQ_PORT "$port"
}

rabbitmq_ready() { is_listening "$RABBITMQ_PORT"; }

# ------------------------------------------------------------------ PostgreSQL

check_postgres() {
  postgres=$(compgen -G '/usr/lib/postgresql/*/bin/postgres' | sort -V | tail -n 1) ||
    skip "PostgreSQL is not installed (apt install postgresql)."
  postgres=${postgres%/*}
}

# PostgreSQL refuses to run as root, so root runs it as nobody. The two settings let a test read commit times and order.
start_postgres() {
  local as_owner=(env -C "$dir")
  postgres_port=$(free_ports 1)
  if ((EUID == 0)); then
    chown 65534:65534 "$dir/postgres"
    as_owner+=(setpriv --reuid=65534 --regid=65534 --clear-groups)
  fi
  prepare postgres "${as_owner[@]}" "$postgres/initdb" -D "$dir/postgres" -U baton -A trust -E UTF8 --no-locale --no-sync
  launch postgres "${as_owner[@]}" "$postgres/postgres" -D "$dir/postgres" -h 127.0.0.1 -p "$postgres_port" -k '' \
    -c track_commit_timestamp=on -c wal_level=logical
  publish POSTGRES_URL "jdbc:postgresql://127.0.0.1:$postgres_port/postgres?user=baton"
}

postgres_ready() { "$postgres/pg_isready" -q -h 127.0.0.1 -p "$postgres_port" -U baton -d postgres; }
