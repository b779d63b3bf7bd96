package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A primary and a standby that another manager has created and runs, with the guide's steps for
 * their adoption. The standby uses a slot and {@code hot_standby_feedback}.
 */
final class FormerCluster {
  enum Manager {
    DEBIAN,
    PATRONI,
    REPMGR
  }

  private static final String CLUSTER = Postgres.programs().getParent().getFileName() + " main";

  /** Gives each machine its own {@code /etc/postgresql}, and defines {@code $etc}. */
  private static final String ENVIRONMENT =
      "export HOME=$PWD PG_CLUSTER_CONF_ROOT=$PWD/etc; etc=$PWD/etc/%s\n"
          .formatted(CLUSTER.replace(' ', '/'));

  private static final String CREATE_CLUSTER =
      """
      pg_createcluster %s -d $PGDATA -s $PWD -p $PGPORT -l $PWD/server.log --locale C.UTF-8 \\
        -- -U postgres -A trust --no-sync --wal-segsize=1
      printf '%%s\\n' "listen_addresses = '*'" wal_level=logical hot_standby_feedback=on fsync=off \\
        shared_buffers=16MB dynamic_shared_memory_type=mmap >$etc/conf.d/site.conf
      printf '%%s\\n' 'host all postgres samenet trust' 'host replication replicator samenet scram-sha-256' \\
        >>$etc/pg_hba.conf
      umask 077; echo '*:*:replication:replicator:secret' >.pgpass
      """
          .formatted(CLUSTER);

  private static final String CONFIGURE_REPMGR =
      """
      echo "shared_preload_libraries = 'repmgr'" >$etc/conf.d/repmgr.conf
      cat >repmgr.conf <<END
      node_id=%d
      node_name='%s'
      conninfo='host=%s port=$PGPORT user=postgres dbname=repmgr connect_timeout=2'
      data_directory='$PGDATA'
      replication_user='replicator'
      passfile='$PWD/.pgpass'
      use_replication_slots=yes
      failover=automatic
      promote_command='repmgr standby promote -f $PWD/repmgr.conf'
      follow_command='repmgr standby follow -f $PWD/repmgr.conf --upstream-node-id=%%n'
      END
      """;

  private static final String CONFIGURE_PATRONI =
      """
      cat >patroni.yml <<END
      scope: shop
      name: %s
      etcd3: {host: "%s:2379"}
      restapi: {listen: "%3$s:8008", connect_address: "%3$s:8008"}
      watchdog: {mode: "off"}
      bootstrap:
        initdb: [no-sync, no-locale, {encoding: UTF8}, {wal-segsize: "1"}]
        dcs:
          loop_wait: 1
          synchronous_mode: true
          ignore_slots: [{name: backup}, {name: numbers}]
          postgresql:
            use_pg_rewind: true
            parameters: {wal_level: logical, hot_standby_feedback: "on", fsync: "off",
              shared_buffers: 16MB, dynamic_shared_memory_type: mmap}
      postgresql:
        listen: "%3$s:$PGPORT"
        connect_address: "%3$s:$PGPORT"
        data_dir: $PGDATA
        pgpass: $PWD/.pgpass
        parameters: {unix_socket_directories: $PWD}
        basebackup: {checkpoint: fast}
        pg_hba:
        - local all all trust
        - host all postgres samenet trust
        - host replication replicator samenet scram-sha-256
        authentication:
          superuser: {username: postgres}
          replication: {username: replicator, password: secret}
      END
      """;

  private final Manager manager;
  private final Node primary;
  private final Node standby;
  private final Map<Node, ChildProcess> daemons = new HashMap<>();

  /**
   * Creates the cluster, and waits until the standby streams.
   *
   * @param spare a machine for Patroni's etcd
   */
  FormerCluster(Manager manager, Node primary, Node standby, Machine spare) {
    this.manager = manager;
    this.primary = primary;
    this.standby = standby;
    switch (manager) {
      case DEBIAN -> createWithDebian();
      case PATRONI -> createWithPatroni(spare);
      case REPMGR -> createWithRepmgr();
    }
    primary.awaitResult("SELECT count(*) FROM pg_replication_slots WHERE xmin IS NOT NULL", "1");
  }

  private void createWithDebian() {
    nodes().forEach(node -> run(node, CREATE_CLUSTER));
    startDebiansPrimary();
    run(
        standby,
        "rm -r data; pg_basebackup -D data -RNC -S standby -c fast -U replicator " + source());
    startDebiansService(standby);
  }

  private void createWithRepmgr() {
    for (Node node : nodes()) {
      int id = nodes().indexOf(node) + 1;
      run(node, CREATE_CLUSTER + CONFIGURE_REPMGR.formatted(id, node.id, node.machine.address()));
    }
    startDebiansPrimary();
    run(primary, "createdb repmgr; repmgr -f repmgr.conf primary register");
    run(
        standby,
        "rm -r data; repmgr -f repmgr.conf -U postgres -d repmgr %s standby clone --fast-checkpoint"
            .formatted(source()));
    startDebiansService(standby);
    primary.awaitResult("SELECT state FROM pg_stat_replication", "streaming");
    run(standby, "repmgr -f repmgr.conf standby register --wait-sync=60");
    nodes().forEach(this::startDaemon);
    for (Node node : nodes()) {
      eventually(() -> node.machine.readLog("manager").contains("monitoring"));
    }
  }

  private void createWithPatroni(Machine etcd) {
    String url = "http://" + etcd.address() + ":2379";
    etcd.start(
        "etcd", List.of("etcd", "--listen-client-urls", url, "--advertise-client-urls", url));
    for (Node node : nodes()) {
      run(node, CONFIGURE_PATRONI.formatted(node.id, etcd.address(), node.machine.address()));
      startDaemon(node);
      node.awaitResult("SELECT count(*) FROM pg_roles WHERE rolname = 'replicator'", "1");
    }
    primary.awaitResult("SELECT sync_state FROM pg_stat_replication", "sync");
  }

  private void startDebiansPrimary() {
    startDebiansService(primary);
    primary.sql("CREATE ROLE replicator LOGIN REPLICATION PASSWORD 'secret'");
  }

  private String source() {
    return "-h " + primary.machine.address() + " -p " + primary.server.port();
  }

  /** Does what Debian's unit does at boot. */
  void startDebiansService(Node node) {
    run(node, "pg_ctlcluster " + CLUSTER + " start");
  }

  void startDaemon(Node node) {
    String daemon =
        manager == Manager.PATRONI
            ? "patroni patroni.yml"
            : "repmgrd -f repmgr.conf --daemonize=false --no-pid-file";
    String script =
        "cd %s; PATH=%s:$PATH; %s exec %s"
            .formatted(node.server.directory(), Postgres.programs(), ENVIRONMENT, daemon);
    daemons.put(
        node, node.machine.start("manager", Server.unprivileged(List.of("bash", "-ec", script))));
  }

  /** The guide's first step begins with this, so that Patroni leaves the servers running. */
  void pause() {
    if (manager == Manager.PATRONI) {
      run(primary, "patronictl -c patroni.yml pause --wait");
    }
  }

  /** The guide's first step. */
  void stopDaemon(Node node) {
    if (manager != Manager.DEBIAN) {
      var _ = daemons.remove(node).stop();
    }
  }

  /** The guide's second step. */
  void stopServers() {
    String stop = manager == Manager.PATRONI ? "pg_ctl stop" : "pg_ctlcluster " + CLUSTER + " stop";
    nodes().forEach(node -> run(node, stop));
  }

  /** The guide's third step. */
  void install(Node node) {
    String configuration =
        run(
            node,
            manager == Manager.PATRONI
                ? "echo $PGDATA"
                : "rm -f $etc/conf.d/repmgr.conf; echo $etc");
    run(
        node,
        """
        echo 'host postgres,replication replicator samenet scram-sha-256' >>%s/pg_hba.conf
        echo '*:*:*:replicator:secret' | install -m 600 /dev/stdin .pgpass
        """
            .formatted(configuration));
    node.with("BATON_POSTGRES_REPLICATION_USER", "replicator")
        .with("PGPASSFILE", node.server.directory() + "/.pgpass")
        .withArguments("-D", configuration, "-c", "listen_addresses=*");
  }

  private List<Node> nodes() {
    return List.of(primary, standby);
  }

  private static String run(Node node, String script) {
    return node.shell(ENVIRONMENT + script);
  }
}
