package io.baton.jepsen.programs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.server.Server;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.HttpCheck;
import io.baton.proto.v1.TcpCheck;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** A server from Debian that depends on a database, with one check, and a request as its work. */
enum DebianProgram {
  /** Its application computes for longer than the default promote-deadline before it serves. */
  TOMCAT("catalina.base", "/", get("/"), "rows=1") {
    @Override
    Server startDatabase(Machine machine) throws InterruptedException {
      return Postgres.start(machine);
    }

    @Override
    List<String> install(Machine machine, Server database) {
      String app = "webapps/ROOT/WEB-INF";
      machine.run(
          "mkdir -p conf lib temp %s/classes && cp /usr/share/java/postgresql.jar lib"
              .formatted(app));
      machine.write("conf/server.xml", SERVER_XML.formatted(PORT));
      machine.write(app + "/web.xml", WEB_XML);
      machine.write("Shop.java", SERVLET.formatted(((Postgres) database).url()));
      String java = System.getProperty("java.home");
      machine.run(
          "%s/bin/javac -cp '/usr/share/tomcat10/lib/*:lib/*' -d %s/classes Shop.java"
              .formatted(java, app));
      return List.of(
          "env",
          "JAVA_HOME=" + java,
          "CATALINA_BASE=" + machine.directory(),
          "CATALINA_OPTS=-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
          "/usr/share/tomcat10/bin/catalina.sh",
          "run");
    }
  },

  WEBDIS("webdis.json", "/PING", get("/INCR/n"), "{\"INCR\":") {
    @Override
    List<String> install(Machine machine, Server database) {
      machine.write(
          "webdis.json",
          """
          {"redis_host": "%s", "redis_port": %d, "http_host": "0.0.0.0", "http_port": %d,
           "threads": 1, "logfile": "webdis.log"}
          """
              .formatted(database.machine().address(), database.port(), PORT));
      return List.of("webdis", "webdis.json");
    }
  },

  TWEMPROXY("nutcracker.yml", "", "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n", "+OK") {
    @Override
    List<String> install(Machine machine, Server database) {
      machine.write(
          "nutcracker.yml",
          """
          cache:
            listen: 0.0.0.0:%d
            redis: true
            servers:
              - %s:1
          """
              .formatted(PORT, database.address()));
      return List.of("/usr/sbin/nutcracker", "-c", "nutcracker.yml");
    }
  },

  /** The request is a DNS query over TCP, for the TXT record of the zone {@code test}. */
  POWERDNS("--config-dir", "", "\0\26\0\1\0\0\0\1\0\0\0\0\0\0\4test\0\0\20\0\1", "from-mariadb") {
    @Override
    Server startDatabase(Machine machine) throws InterruptedException {
      Mariadb database = Mariadb.start(machine);
      String client =
          "mariadb --no-defaults -h %s -P %d -u root test"
              .formatted(machine.address(), database.port());
      machine.write(
          "zone.sql",
          """
          INSERT INTO domains (id, name, type) VALUES (1, 'test', 'NATIVE');
          INSERT INTO records (domain_id, name, type, content, ttl) VALUES
            (1, 'test', 'SOA', 'ns.test admin.test 1 60 60 60 60', 60),
            (1, 'test', 'TXT', '"from-mariadb"', 60);
          """);
      machine.run("cat /usr/share/pdns-backend-mysql/schema/schema.mysql.sql zone.sql | " + client);
      return database;
    }

    @Override
    List<String> install(Machine machine, Server database) {
      machine.write(
          "pdns.conf",
          """
          launch=gmysql
          gmysql-host=%s
          gmysql-port=%d
          gmysql-user=root
          gmysql-dbname=test
          local-address=0.0.0.0
          local-port=%d
          socket-dir=.
          cache-ttl=0
          query-cache-ttl=0
          negquery-cache-ttl=0
          security-poll-suffix=
          disable-syslog=yes
          """
              .formatted(database.machine().address(), database.port(), PORT));
      return List.of("/usr/sbin/pdns_server", "--config-dir=.");
    }
  },

  MYSQLD_EXPORTER("--config.my-cnf", "/metrics", get("/metrics"), "\nmysql_up 1") {
    @Override
    Server startDatabase(Machine machine) throws InterruptedException {
      return Mariadb.start(machine);
    }

    @Override
    List<String> install(Machine machine, Server database) {
      return List.of(
          "env",
          "DATA_SOURCE_NAME=root@(" + database.address() + ")/",
          "prometheus-mysqld-exporter",
          "--config.my-cnf=/dev/null",
          "--no-collect.global_status",
          "--no-collect.global_variables",
          "--web.listen-address=:" + PORT);
    }
  };

  private static final int PORT = 8080;
  private static final int TIMEOUT_MILLIS = 1_000;

  private static final String SERVER_XML =
      """
      <Server port="-1">
        <Service name="Catalina">
          <Connector port="%d"/>
          <Engine name="Catalina" defaultHost="localhost">
            <Host name="localhost" appBase="webapps"/>
          </Engine>
        </Service>
      </Server>
      """;

  private static final String WEB_XML =
      """
      <web-app metadata-complete="true">
        <absolute-ordering/>
        <servlet>
          <servlet-name>shop</servlet-name>
          <servlet-class>Shop</servlet-class>
          <load-on-startup>1</load-on-startup>
        </servlet>
        <servlet-mapping><servlet-name>shop</servlet-name><url-pattern>/</url-pattern></servlet-mapping>
      </web-app>
      """;

  private static final String SERVLET =
      """
      import jakarta.servlet.http.*;
      import java.lang.management.ManagementFactory;
      import java.util.concurrent.locks.LockSupport;

      public class Shop extends HttpServlet {
        /** Uses a fifth of a CPU for 40 s. */
        public void init() {
          var threads = ManagementFactory.getThreadMXBean();
          for (long end = System.nanoTime() + 40_000_000_000L; System.nanoTime() < end; ) {
            long slice = threads.getCurrentThreadCpuTime() + 20_000_000;
            while (threads.getCurrentThreadCpuTime() < slice) {}
            LockSupport.parkNanos(80_000_000);
          }
        }

        protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws java.io.IOException {
          try (var connection = new org.postgresql.Driver().connect("%s", null);
              var rows = connection.createStatement().executeQuery("SELECT 1")) {
            rows.next();
            response.getWriter().print("rows=" + rows.getInt(1));
          } catch (java.sql.SQLException e) {
            response.setStatus(503);
          }
        }
      }
      """;

  /** A part of the server's command line. */
  final String marker;

  private final String checkedPath;
  private final String request;
  private final String response;

  /** An empty {@code checkedPath} stands for a {@code tcp} check. */
  DebianProgram(String marker, String checkedPath, String request, String response) {
    this.marker = marker;
    this.checkedPath = checkedPath;
    this.request = request;
    this.response = response;
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.0\r\n\r\n";
  }

  Server startDatabase(Machine machine) throws InterruptedException {
    Redis redis = new Redis(machine);
    redis.start();
    return redis;
  }

  /** Writes the program's configuration on a machine, and returns its command. */
  abstract List<String> install(Machine machine, Server database);

  Check check() {
    String address = "127.0.0.1:" + PORT;
    Check.Builder check = Check.newBuilder().setName("own");
    return checkedPath.isEmpty()
        ? check.setTcp(TcpCheck.newBuilder().setAddress(address)).build()
        : check.setHttp(HttpCheck.newBuilder().setUrl("http://" + address + checkedPath)).build();
  }

  /** Returns whether the program on that machine serves a request from its database. */
  boolean worksOn(Machine machine) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(machine.address(), PORT), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      InputStream in = socket.getInputStream();
      byte[] buffer = new byte[16_384];
      StringBuilder received = new StringBuilder();
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        if (received.append(new String(buffer, 0, count, ISO_8859_1)).indexOf(response) >= 0) {
          return true;
        }
      }
      return false;
    } catch (IOException notServed) {
      return false;
    }
  }
}
