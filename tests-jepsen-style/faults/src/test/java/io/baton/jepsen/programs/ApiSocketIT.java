package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Who may use the socket of the local API, and what bad requests can do to a member.
 *
 * <p>Only the command's processes get grants, and bad requests delay no renewal or heartbeat.
 */
@Requires(Need.CURL)
final class ApiSocketIT extends ApiTestBase {
  @Test
  @Tag(Tier.SOAK)
  void theRoleCanBeReadAndWatchedWithTls() throws Exception {
    testbed.cluster().terminate(0);
    MutualTls.require(testbed);
    testbed.cluster().startAll();
    testbed.cluster().awaitServing();
    String keys = MutualTls.admitMembers(testbed).toString();
    start(member("a").variable(Credentials.VARIABLE, keys).options("--address=a.example:80"));
    group().awaitActive("a");
    String socket = awaitStarts("a", 1);
    host.start("watch", curl(socket, "GET", "watch"));
    String active =
        "\"member\":\"a\",\"role\":\"active\",\"slots\":[{\"slot\":0,\"epoch\":%d}]"
            .formatted(group().group().getLeases(0).getEpoch());

    assertThat(host.run(curl(socket, "GET", "status"))).contains(active);
    await("the watch lists the member")
        .until(() -> host.readLog("watch").contains("\"address\":\"a.example:80\""));
    testbed.operator().groups().delete(GROUP);

    await("the watch shows the change")
        .until(() -> host.readLog("watch").contains("\"member\":\"a\",\"role\":\"passive\""));
  }

  @Test
  @Tag(Tier.SOAK)
  void onlyTheCommandGetsGrantsAlsoAfterDroppingItsPrivileges() throws Exception {
    List<String> strictUmask = List.of("sh", "-c", "umask 077; exec \"$@\"", "sh");
    start(member("a").launchedBy(strictUmask));
    String socket = awaitStarts("a", 1);

    worker("a", "nobody", "os.setuid(65534); Grant('active', 'role').release()", "released");

    assertThat(host.run(curl(socket, "GET", "status"))).contains("\"group\":\"service\"");
    assertThat(host.run(curl(socket, "POST", "locks/x"))).contains("\"error\":\"forbidden\"");
    assertThat(host.run(Machine.asUser("nobody", curl(socket, "GET", "status"))))
        .contains("\"error\":\"forbidden\"");
  }

  @Test
  @Tag(Tier.SOAK)
  void aRestartedSupervisorReplacesItsStaleSocket() throws Exception {
    SupervisorProcess first = start(member("a").options("--api-socket=a.sock"));
    assertThat(baton("run", GROUP, "--api", "--api-socket=a.sock", "--member=b", "true").output())
        .contains("another process listens there");

    first.killNode();
    await("a has expired").until(() -> group().member("a").isEmpty());
    start(member("a").options("--api-socket=a.sock"));

    worker("a", "holder", "Grant('active', 'role')", "working");
  }

  /** With 400 descriptors, the supervisor keeps 144 connections, of which 96 may stay open. */
  @Test
  @Tag(Tier.SOAK)
  void badRequestsGetAnErrorAndDelayNeitherRenewalsNorHeartbeats() throws Exception {
    spec.setTtlMillis(5_000);
    startActive(member("a").launchedBy(List.of("prlimit", "--nofile=400:4096")));
    String holder = "g = Grant('active?heartbeat=4s', 'role'); in_background(g.beat); ";
    worker(
        "a",
        "holder",
        holder
            + "in_background(g.next_event); await_file('end')\n"
            + "record('heartbeat ' + call(f\"grants/{g.fields['id']}/heartbeat\"))",
        "working");

    String bad =
        """
        import resource
        resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
        record('malformed ' + response(send(b'\\x16\\x03 hello\\r\\n\\r\\n')))
        record('oversized ' + response(send(b'GET /' + b'x' * 20000)))
        waiters = [request('active') for i in range(96)]
        record('too many ' + response(waiters[-1]))
        stalled = [send(b'POST /v1/act') for i in range(500)]
        record('evicted ' + response(stalled[0]))
        import select
        while not select.select([stalled[-1]], [], [], 0)[0]:
            flood = send(b'GET /v1/status HTTP/1.1\\r\\n\\r\\n' * 500)
            call('status', 'GET')
            time.sleep(0.05)
        record('stalled ' + response(stalled[-1]))
        """;
    worker("a", "bad", bad, "done");
    assertThat(log("a")).doesNotContain("; killed");
    proceed("end");

    assertThat(events("bad"))
        .contains(
            "malformed 400 bad-request",
            "oversized 431 too-large",
            "too many 503 unavailable",
            "evicted 503 unavailable",
            "stalled 408 timeout");
    assertThat(awaitEvent("holder", "heartbeat")).isEqualTo("204");
    assertThat(events("holder")).doesNotContain("stop", "finish", "end");
  }

  private static List<String> curl(String socket, String method, String path) {
    return List.of("curl", "-sN", "--unix-socket", socket, "-X", method, "http://baton/v1/" + path);
  }
}
