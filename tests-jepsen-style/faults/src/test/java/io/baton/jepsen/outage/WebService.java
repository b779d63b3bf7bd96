package io.baton.jepsen.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Release;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A web server under {@code baton run}, behind a proxy of this version and one of the last release.
 * That release's {@code baton watch} runs beside its proxy.
 */
final class WebService extends Service {
  private static final int PORT = 8080;
  private static final Release RELEASE = Release.V0_6_0;
  private static final Pattern SLOT = Pattern.compile("(?m)^\\d+ +slot +0 +(.*)\\n");

  /** The machines of the current proxy and of the released one. */
  final List<Machine> routers;

  private final Path script;
  private final List<ChildProcess> routing = new ArrayList<>();

  WebService(Testbed testbed, Clients clients) throws IOException {
    super(testbed, clients, "web");
    script = unpack("web.py");
    routers = List.of(testbed.machine("web-proxy"), testbed.machine("web-released"));
  }

  @Override
  void start(Machine member) {
    supervisor(member)
        .options("--address", member.address() + ":" + PORT)
        .start(
            List.of(
                "/usr/bin/python3",
                script.toString(),
                member.address(),
                Integer.toString(PORT),
                work.file().toString()));
  }

  @Override
  void startLoad() throws IOException {
    startProxy(routers.get(0), ClusterPlan.of(1).home());
    startProxy(routers.get(1), RELEASE.home());
    // The command exits once it has been without coordinators for its timeout.
    startBaton(routers.get(1), RELEASE.home(), "watch", name, "--snapshot", "--timeout=1h");
  }

  private void startProxy(Machine router, Path home) throws IOException {
    String host = router.address();
    startBaton(
        router,
        home,
        "proxy",
        name,
        "--listen=" + host + ":" + PORT,
        "--http=" + host + ":" + HTTP_PORT);
    Journal responses = Journal.create(testbed.directory(), router.name());
    journals.add(responses);
    clients.repeat(
        REQUEST_INTERVAL,
        responses,
        router.name(),
        () -> {
          String body = Clients.get(host, PORT, "/");
          responses.append(System.currentTimeMillis(), body);
        });
  }

  private void startBaton(Machine router, Path home, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                Credentials.VARIABLE + "=" + credentials(router),
                "BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()),
                home + "/bin/baton"));
    command.addAll(List.of(arguments));
    routing.add(router.start(arguments[0], command));
  }

  /** Returns each state of the slot that the released watcher has printed, such as "FREE". */
  List<String> watchedStates() {
    return SLOT.matcher(routers.get(1).readLog("watch"))
        .results()
        .map(line -> line.group(1))
        .toList();
  }

  @Override
  void assertIntact(Machine holder) {
    assertThat(routing).as("the proxies and the watcher").allMatch(ChildProcess::isAlive);
    Deployment.eventually("the released watcher shows " + holder)
        .untilAsserted(
            () -> assertThat(watchedStates()).last().asString().startsWith(holder + " ACTIVE"));
  }
}
