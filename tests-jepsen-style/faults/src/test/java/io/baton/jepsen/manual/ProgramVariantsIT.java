package io.baton.jepsen.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Programs;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's commands that vary a guide's setup, or that use Baton from another tool. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({
  Need.ROOT,
  Need.NAMESPACES,
  Need.PYTHON,
  Need.PYTHON_GRPC,
  Need.PYTHON_SERVICES,
  Need.CURL,
  Need.GRPCURL,
  Need.NGINX
})
@WithTestbed
final class ProgramVariantsIT extends ProgramGuideTestBase {
  /** Responds with its role. Its hooks and its check need the token. */
  private static final String WARM_SERVICE =
      """
      #!/usr/bin/python3
      import socket, wsgiref.simple_server as wsgi
      role = "passive"
      def app(environment, respond):
          global role
          path = environment["PATH_INFO"]
          if path != "/" and environment.get("HTTP_AUTHORIZATION") != "Bearer TOKEN":
              respond("401 Unauthorized", [])
              return []
          role = {"/promote": "active", "/demote": "passive"}.get(path, role)
          respond("200 OK", [])
          return [role.encode()]
      socket.getfqdn = str
      wsgi.make_server("", 8080, app).serve_forever()
      """;

  @Test
  void aDaemonMovesWithTheRole() throws InterruptedException {
    type(a, "baton group create web");
    for (Machine machine : List.of(a, b)) {
      machine.write(
          "nginx.conf",
          "pid %s/nginx.pid; events {} http { access_log off; server { return 200 $hostname; } }"
              .formatted(machine.directory()));
    }
    startOnBoth("web", commands("guides/run", "Daemons").get(0).replace("/etc/nginx", "$PWD"));
    awaitResponse(a.address(), "a");
    type(a, "baton switchover web");
    awaitResponse(b.address(), "b");
    assertThat(a.tryRun(List.of("curl", "-sS", "127.0.0.1")).output()).contains("connect");
    assertStatusOk();
  }

  @Test
  void aWarmStandbyGetsItsSecretsFromVariables() throws InterruptedException {
    a.write("jobs.yaml", "{group: jobs, checks: {up: {http: 'http://127.0.0.1:8080/health'}}}");
    type(a, "baton apply -f jobs.yaml");
    for (Machine machine : List.of(a, b)) {
      machine.write("warm.py", WARM_SERVICE);
      machine.run("install warm.py my-service");
      machine.write(
          "warm.sh",
          script("operations/security", "Secrets", 0)
              + "exec "
              + script("guides/run", "Warm standby", 0).replace("/usr/bin/", "./"));
    }
    startOnBoth("jobs", "sh warm.sh");
    awaitResponse(a.address() + ":8080", "active");
    awaitResponse(b.address() + ":8080", "passive");
    type(a, "baton switchover jobs");
    awaitResponse(a.address() + ":8080", "passive");
    awaitResponse(b.address() + ":8080", "active");
    assertStatusOk();
  }

  /** The members of "db" report no position, so the proxy falls back to the active one. */
  @Test
  void aProxyBalancesConnections() throws InterruptedException {
    type(a, "baton group create gateways --mode all-active");
    type(a, "baton group create db");
    for (Machine machine : List.of(a, b)) {
      start(machine, "baton run gateways --address $ADDRESS:9000 -- my-server 9000");
    }
    startOnBoth("db", "baton run db --address $ADDRESS:9001 -- my-server 9001");
    commands("guides/routing", "Balancing connections").forEach(line -> start(client, line));

    awaitResponse("127.0.0.1:8080", "a");
    awaitResponse("127.0.0.1:8080", "b");
    awaitResponse("127.0.0.1:5433", "a");
    assertStatusOk();
  }

  @Test
  void curlUsesTheLocalApi() {
    type(a, "baton group create web");
    a.write("report", "#!/bin/sh\necho the report ran\n");
    a.write(
        "job.sh",
        "chmod +x report\n" + script("reference/local-api", "With curl", 1) + "exec sleep 1d\n");
    String socket = a.directory() + "/web.sock";
    start(a, "baton run web --api --api-socket " + socket + " -- sh job.sh");
    awaitOutput("the report ran");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(type(a, "baton jobs web")).contains("SUCCEEDED"));

    List<String> queries = commands("reference/local-api", "With curl");
    assertThat(type(a, queries.get(0).replace("/run/web.sock", socket))).contains("\"web\"");
    start(b, queries.get(1).replace("/run/web.sock", socket));
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(b.readLog("guide")).contains("\"web\""));
  }

  @Test
  void grpcurlReadsWatchesAndSendsACommand() {
    type(a, "baton group create web");
    String heading = "Calling the gRPC API directly";
    String leader = testbed.operator().cluster().hello().getLeader().getAddress();
    a.run("ln -sf " + Programs.find("grpcurl").orElseThrow() + " .");
    List<String> reads = commands("operations/cli", heading);
    assertThat(type(a, reads.get(0).replace("127.0.0.1:7000", leader))).contains("\"web\"");
    start(a, reads.get(1).replace("127.0.0.1:7000", leader));
    awaitOutput("revision");

    a.write("pause.sh", script("operations/cli", heading, 1).replace("127.0.0.1:7000", leader));
    type(a, "sh -e pause.sh");
    awaitOutput("deploy-script");
  }

  /** The first command installs the packages that this class requires. */
  @Test
  void thePythonExampleBecomesActive() {
    type(a, "baton group create web");
    a.run(
        "mkdir examples; cp -r %1$s/examples/python examples; ln -s %1$s/proto ."
            .formatted(Checkout.root()));
    List<String> lines = commands("reference/agent-protocol", "Python example");
    type(a, lines.get(1));
    start(a, lines.get(2));
    awaitOutput("active under epoch");
  }

  @Test
  void celeryBeatSendsItsTasksAsJobs() throws InterruptedException {
    type(a, "baton group create jobs");
    for (Machine machine : List.of(a, b)) {
      machine.run("cp " + HOME + "/clients/python/baton_celery.py .");
      machine.write(
          "tasks.py",
          """
          import celery, baton_celery
          app = celery.Celery(broker="memory://")
          app.conf.beat_schedule = {"tick": {"task": "tasks.tick", "schedule": 2}}
          """);
    }
    startOnBoth("jobs", commands("guides/other-languages", "Celery beat").get(0));
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(type(a, "baton jobs jobs")).contains("tick", "SUCCEEDED"));
  }

  private static List<String> commands(String page, String heading) {
    return section(page, heading).shellCommands();
  }

  private static String script(String page, String heading, int index) {
    return section(page, heading).blocks("sh").get(index);
  }

  private static Page section(String page, String heading) {
    return Page.of(Checkout.root().resolve("docs/" + page + ".md")).section(heading);
  }
}
