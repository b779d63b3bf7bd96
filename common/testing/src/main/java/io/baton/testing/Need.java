package io.baton.testing;

import static io.baton.testing.Prerequisite.conda;
import static io.baton.testing.Prerequisite.debian;
import static io.baton.testing.Prerequisite.given;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Something that a test {@link Requires}, with the way to detect and to install it. */
public enum Need {
  /** The real root user, who can switch to other users. */
  ROOT(given(Programs::isRoot)),

  /**
   * Private network, mount, PID and IPC namespaces, in which the test is root. It cannot reach any
   * other network, and leaves nothing running.
   */
  NAMESPACES(
      debian("ip", "iproute2"),
      debian("iptables", "iptables"),
      debian("kill", "procps"),
      given(() -> System.getenv("TEST_SANDBOX") != null)),

  /** The sources and the distribution of the newest release. */
  RELEASES(Release.V0_6_0),

  /** A C compiler, which the clock and disk faults need. */
  C_COMPILER(debian("gcc", "gcc"), debian("/usr/include/stdio.h", "libc6-dev")),

  /** The model checker Spin, and a C compiler for the verifiers that it generates. */
  SPIN(debian("spin", "spin"), debian("gcc", "gcc"), debian("/usr/include/stdio.h", "libc6-dev")),

  /** Disks that lose unsynced data: FUSE, loop devices, ext4 and XFS, for the real root user. */
  VOLATILE_DISKS(
      debian("gcc", "gcc"),
      debian("/usr/include/stdio.h", "libc6-dev"),
      debian("/usr/include/fuse3/fuse.h", "libfuse3-dev"),
      debian("mkfs.ext4", "e2fsprogs"),
      debian("mkfs.xfs", "xfsprogs"),
      given(Programs::isRoot),
      given(() -> Files.exists(Path.of("/dev/fuse"))),
      given(() -> Files.exists(Path.of("/dev/loop-control")))),

  /** The tools that {@code scripts/release} calls. */
  PACKAGING(
      debian("jq", "jq"),
      debian("unzip", "unzip"),
      debian("objcopy", "binutils"),
      debian("patchelf", "patchelf")),

  /** The {@link BuiltRelease}. */
  BUILT_RELEASE(new BuiltRelease()),

  /** User-Mode Linux and the {@link RootFileSystem}s, for guests with a real systemd. */
  SYSTEMD(
      debian("debootstrap", "debootstrap"),
      debian("mkfs.ext4", "e2fsprogs"),
      debian("linux.uml", "user-mode-linux"),
      RootFileSystem.BARE,
      RootFileSystem.JAVA),

  /** {@link RootFileSystem#SSH}, for machines that an operator logs in to. */
  SSH(
      debian("debootstrap", "debootstrap"),
      debian("mkfs.ext4", "e2fsprogs"),
      RootFileSystem.BARE,
      RootFileSystem.JAVA,
      RootFileSystem.SSH),

  CURL(debian("curl", "curl")),
  GRPCURL(conda("grpcurl", "grpcurl", "grpcurl=1.9"), debian("jq", "jq")),
  STRACE(debian("strace", "strace")),
  OPENSSL(debian("openssl", "openssl")),
  CRON(debian("cron", "cron")),

  /** The sources from which {@code localedef} compiles a locale. */
  LOCALES(debian("/usr/share/i18n/locales/de_DE", "locales")),

  /** The client of the sd_notify protocol. */
  SYSTEMD_NOTIFY(debian("systemd-notify", "systemd")),

  /** Debian's Python, which is {@code /usr/bin/python3}. */
  PYTHON(debian("/usr/bin/python3", "python3")),

  PYTHON_GRPC(
      debian("/usr/lib/python3/dist-packages/grpc", "python3-grpcio"),
      debian("/usr/lib/python3/dist-packages/google/protobuf", "python3-protobuf"),
      debian("protoc", "protobuf-compiler")),

  /** gunicorn, Celery and gevent in the cache's directory {@code python-services}. */
  PYTHON_SERVICES(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("python-services/bin/gunicorn")),
          () ->
              Prerequisite.installFromConda(
                  Checkout.cache().resolve("python-services"),
                  "python=3.11",
                  "gunicorn=25.3.0",
                  "celery=5.6.3",
                  "redis-py=6",
                  "gevent=26.4.0"))),

  /** The oldest Python that the client supports, in the cache's directory {@code python-3.9}. */
  PYTHON_3_9(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("python-3.9/bin/python")),
          () ->
              Prerequisite.installFromConda(Checkout.cache().resolve("python-3.9"), "python=3.9"))),

  /** Go in the cache's directory {@code go}. */
  GO(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("go/bin/go")),
          () -> Prerequisite.installFromConda(Checkout.cache().resolve("go"), "go-nocgo=1.26.3"))),

  /** Node.js and npm. */
  NODE(new NodeRuntime()),

  /** npm, and the TypeScript compiler in the cache's directory {@code typescript-7}. */
  TYPESCRIPT(
      new NodeRuntime(),
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("typescript-7/package-lock.json")),
          () -> installFromNpm("typescript-7", "typescript@7.1.2"))),

  /** Debian's Flask and Django, and Fastify and Express in the cache's directory {@code npm}. */
  WEB_FRAMEWORKS(
      debian("/usr/lib/python3/dist-packages/flask", "python3-flask"),
      debian("/usr/lib/python3/dist-packages/django", "python3-django"),
      new NodeRuntime(),
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("npm/package-lock.json")),
          () -> installFromNpm("npm", "fastify@5.12.10", "express@5.3.0"))),

  POSTGRES(debian("pg_ctlcluster", "postgresql")),

  /** PostgreSQL 18 in the system cache's directory {@code postgres-18}, off the search path. */
  POSTGRES_18(
      Prerequisite.of(
          () -> Files.exists(Checkout.systemCache().resolve("postgres-18/bin/postgres")),
          () ->
              Prerequisite.installFromConda(
                  Checkout.systemCache().resolve("postgres-18"), "postgresql=18"))),

  /**
   * The PostgreSQL drivers of Python and Node in the cache's directories {@code python-postgres}
   * and {@code node-postgres}, and Debian's sources of those of Go.
   */
  POSTGRES_DRIVERS(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("python-postgres/bin/django-admin")),
          () ->
              Prerequisite.installFromConda(
                  Checkout.cache().resolve("python-postgres"),
                  "python=3.11",
                  "psycopg=3.3",
                  "psycopg2=2.9",
                  "sqlalchemy=2.1",
                  "django=5.2")),
      new NodeRuntime(),
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("node-postgres/package-lock.json")),
          () -> installFromNpm("node-postgres", "pg@8.23.1")),
      debian("/usr/share/gocode/src/github.com/jackc/pgx/v4", "golang-github-jackc-pgx-v4-dev"),
      debian("/usr/share/gocode/src/github.com/lib/pq", "golang-github-lib-pq-dev")),

  PGBACKREST(debian("pgbackrest", "pgbackrest")),
  BARMAN(debian("barman", "barman")),
  PGBOUNCER(debian("pgbouncer", "pgbouncer")),
  MARIADB(debian("mariadbd", "mariadb-server")),
  GALERA(debian("/usr/lib/galera/libgalera_smm.so", "galera-4")),
  H2_2_1(MavenJars.H2_2_1),
  HIKARI_5(MavenJars.HIKARI_5),

  /** MySQL 5.7 in the cache's directory {@code mysql}, so that it shadows no other program. */
  MYSQL_5_7(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("mysql/bin/mysqld")),
          () -> Prerequisite.installFromConda(Checkout.cache().resolve("mysql"), "mysql=5.7"))),

  /** MySQL 8.4 in the cache's directory {@code mysql-8.4}. */
  MYSQL_8_4(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("mysql-8.4/bin/mysqld")),
          () ->
              Prerequisite.installFromConda(
                  Checkout.cache().resolve("mysql-8.4"), "mysql-server=8.4"))),

  /** MySQL 9 in the cache's directory {@code mysql-9}. */
  MYSQL_9(
      Prerequisite.of(
          () -> Files.exists(Checkout.cache().resolve("mysql-9/bin/mysqld")),
          () ->
              Prerequisite.installFromConda(
                  Checkout.cache().resolve("mysql-9"), "mysql-server=9.6"))),

  REDIS(debian("redis-server", "redis-server")),

  RABBITMQ(debian("rabbitmq-server", "rabbitmq-server")),
  SPRING_WEB(MavenJars.SPRING_WEB),
  KAFKA(MavenJars.KAFKA),
  ARTEMIS(MavenJars.ARTEMIS),
  SPRING_EXAMPLE(new SpringExample()),

  /** Ruby programs that use systemd's watchdog. */
  SIDEKIQ_AND_PUMA(
      debian("sidekiq", "ruby-sidekiq"),
      debian("puma", "puma"),
      debian("/usr/share/doc/ruby-sd-notify", "ruby-sd-notify")),

  /** Servers that depend on a database. */
  DATABASE_CLIENTS(
      debian("/usr/share/tomcat10/bin/catalina.sh", "tomcat10-common"),
      debian("/usr/share/java/postgresql.jar", "libpostgresql-jdbc-java"),
      debian("webdis", "webdis"),
      debian("/usr/sbin/nutcracker", "nutcracker"),
      debian("/usr/share/pdns-backend-mysql/schema/schema.mysql.sql", "pdns-backend-mysql"),
      debian("prometheus-mysqld-exporter", "prometheus-mysqld-exporter")),

  GNUPG(debian("gpg", "gpg"), debian("gpg-agent", "gpg-agent")),
  NGINX(debian("nginx", "nginx")),
  TRAEFIK(conda("traefik", "traefik", "traefik=3.7")),
  HAPROXY(debian("haproxy", "haproxy")),
  WRK(debian("wrk", "wrk")),

  PROMETHEUS(
      debian("promtool", "prometheus"),
      debian("/usr/lib/python3/dist-packages/prometheus_client", "python3-prometheus-client")),
  CHROMIUM(debian("chromium", "chromium"), new NodeRuntime()),

  ETCD(debian("etcd", "etcd-server")),
  PATRONI(
      debian("patroni", "patroni"), debian("/usr/lib/python3/dist-packages/etcd", "python3-etcd")),
  REPMGR(debian("repmgr", "repmgr")),
  SENTINEL(debian("redis-sentinel", "redis-sentinel")),
  KEEPALIVED(debian("keepalived", "keepalived")),

  /** The programs of a Kubernetes node, and CoreDNS. */
  KUBELET(
      debian("containerd", "containerd"),
      debian("runc", "runc"),
      debian("/usr/lib/cni/bridge", "containernetworking-plugins"),
      conda("kubelet", "coredns", "kubernetes-node=1.34", "coredns")),

  /** Debian's Docker engine and client. Tests start an engine of their own. */
  DOCKER(debian("/usr/sbin/dockerd", "docker.io")),

  /** The plugin behind {@code docker compose}, in a version that Debian's engine serves. */
  DOCKER_COMPOSE(conda("compose", "docker-compose", "docker-compose=2.40")),

  /** The control plane, kubectl and Helm. */
  KUBERNETES(
      debian("etcd", "etcd-server"),
      debian("openssl", "openssl"),
      conda(
          "kubernetes",
          "kube-apiserver",
          "kubernetes-server=1.34",
          "kubernetes-client=1.34",
          "kubernetes-helm"));

  @SuppressWarnings("ImmutableEnumChecker") // Prerequisites have no state.
  private final List<Prerequisite> prerequisites;

  Need(Prerequisite... prerequisites) {
    this.prerequisites = List.of(prerequisites);
  }

  /** Returns whether this JVM has what is needed. */
  public boolean isMet() {
    return prerequisites.stream().allMatch(Prerequisite::isMet);
  }

  /** Returns whether {@link #install} has anything to do. */
  public boolean isInstallable() {
    return prerequisites.stream().anyMatch(Prerequisite::isInstallable);
  }

  /**
   * Installs what is missing and can be installed.
   *
   * @throws IllegalStateException if an installation fails
   */
  public void install() {
    prerequisites.stream().filter(Prerequisite::isInstallable).forEach(Prerequisite::install);
  }

  private static void installFromNpm(String directory, String... packages) {
    String path = "PATH=" + String.join(File.pathSeparator, Programs.searchPath());
    List<String> command =
        new ArrayList<>(List.of("env", path, "npm", "install", "--ignore-scripts", "--no-audit"));
    command.add("--prefix=" + Checkout.cache().resolve(directory));
    command.addAll(List.of(packages));
    Programs.run(Checkout.root(), command);
  }
}
