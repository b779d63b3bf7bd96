package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A warm command is always in a known role. */
@Tag(Tier.SOAK)
@Requires({Need.POSTGRES, Need.PYTHON})
class WarmCommandIT extends ProgramTestBase {
  private static final String ADDRESS = "192.0.2.10/32";

  @Test
  void aFloatingAddressIsRemovedWhenTheSupervisorIsKilled() throws Exception {
    Machine first = testbed.machine("first");
    Machine second = testbed.machine("second");
    SupervisorProcess active = withAddress("m1", first).startActive(IDLE);
    withAddress("m2", second).startReady(IDLE);
    assertThat(hasAddress(first)).isTrue();

    active.supervisor().destroyForcibly();

    group().awaitActive("m2");
    assertThat(hasAddress(second)).isTrue();
    assertThat(hasAddress(first)).as("the former active still has the address").isFalse();
  }

  @Test
  void aFloatingAddressIsRemovedBeforeARestartedMemberIsReady() throws Exception {
    Machine first = testbed.machine("first");
    SupervisorProcess active = withAddress("m1", first).startActive(IDLE);
    idleMember("m2");
    active.killNode();
    group().awaitActive("m2");
    assertThat(hasAddress(first)).isTrue();

    withAddress("m1", first).startReady(IDLE);

    assertThat(hasAddress(first)).as("the ready standby still has the address").isFalse();
  }

  private Member withAddress(String id, Machine machine) {
    Member member = member(id).on(machine);
    if (ordinary) {
      member.launchedBy(OrdinaryUser.prefix("+net_admin"));
    }
    return member.options(
        warm("ip addr add " + ADDRESS + " dev lo", "ip addr del " + ADDRESS + " dev lo || true"));
  }

  private static boolean hasAddress(Machine machine) {
    return machine.run("ip addr show").contains(ADDRESS);
  }

  @ParameterizedTest
  @EnumSource
  void onPassiveRunsWhenTheLeaseExpires(ContainmentOption level) throws Exception {
    recordingItsRole(level).startActive(IDLE);
    assertThat(file("role")).hasContent("active");

    testbed.cluster().freeze(0);

    await("--on-passive has run").until(() -> text("role").equals("passive\n"));
  }

  @ParameterizedTest
  @EnumSource
  void onPassiveRunsWhenTheSupervisorIsKilled(ContainmentOption level) throws Exception {
    SupervisorProcess active = recordingItsRole(level).startActive(IDLE);
    assertThat(file("role")).hasContent("active");

    active.supervisor().destroyForcibly();

    await("--on-passive has run").until(() -> text("role").equals("passive\n"));
  }

  private Member recordingItsRole(ContainmentOption level) {
    return member("m1", level).options(warm("echo active >role", "echo passive >role"));
  }

  @Test
  void aFormerPostgresPrimaryIsReadOnlyBeforeItsRestartedMemberIsReady() throws Exception {
    Postgres first = new Postgres(host).initdb("fsync = off");
    Postgres second = new Postgres(host).initdb("fsync = off");
    SupervisorProcess primary =
        withReadOnlyHooks("m1", first).startActive(asOwner(first.plainCommand()));
    withReadOnlyHooks("m2", second).startReady(asOwner(second.plainCommand()));
    assertThat(acceptsWrites(first)).isTrue();
    primary.killNode();
    group().awaitActive("m2");

    withReadOnlyHooks("m1", first).startReady(asOwner(first.plainCommand()));

    await("the former primary responds").until(first::responds);
    assertThat(acceptsWrites(second)).isTrue();
    assertThat(acceptsWrites(first)).as("the former primary accepts writes").isFalse();
  }

  private Member withReadOnlyHooks(String member, Postgres postgres) {
    return member(member)
        .options(warm(readOnlyHook(postgres, false), readOnlyHook(postgres, true)));
  }

  @ParameterizedTest
  @EnumSource
  void aMemberStandsByAfterOnPassiveHasStoppedItsPostgres(ContainmentOption level)
      throws Exception {
    Postgres postgres = new Postgres(host).initdb("fsync = off");
    List<String> stop =
        List.of(Postgres.programs() + "/pg_ctl", "-D", postgres.data().toString(), "stop");
    SupervisorProcess member =
        member("m1", level)
            .options(warm(readOnlyHook(postgres, false), String.join(" ", asOwner(stop))))
            .startActive(asOwner(postgres.plainCommand()));
    idleMember("m2");

    switchoverTo("m2");
    await("m1 stands by")
        .failFast("baton run has exited", () -> !member.isAlive())
        .during(Duration.ofSeconds(1))
        .until(() -> group().isReady("m1"));
    switchoverTo("m1");

    assertThat(acceptsWrites(postgres)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aSignalIsSentOnlyOnceTheCommandHandlesIt(ContainmentOption level) throws Exception {
    PythonService service = new PythonService(this, "m1");
    SupervisorProcess member =
        member("m1", level)
            .options(warm("SIGUSR1", "SIGUSR2"))
            .options("--stop-grace=1s")
            .start(service.command(Duration.ofSeconds(2), Duration.ZERO));
    awaitActivations(service, 1);

    service.process(member).destroyForcibly();

    awaitActivations(service, 2);
    assertThat(service.starts()).hasSize(2);
  }

  private static void awaitActivations(PythonService service, int count) {
    await("the service has handled SIGUSR1 " + count + " times")
        .failFast("the service was started too often", () -> service.starts().size() > count)
        .until(() -> service.events().stream().filter("SIGUSR1"::equals).count() == count);
  }

  @Test
  void aMemberIsNotShownAsActiveWhileOnActiveIsRunning() throws Exception {
    spec.setPromoteMillis(Duration.ofMinutes(5).toMillis());
    member("m1")
        .options(warm("touch promoting; until [ -e promoted ]; do sleep 0.1; done", "true"))
        .start(IDLE);
    await("--on-active is running").until(() -> Files.exists(file("promoting")));

    assertThat(baton("members").output()).contains("m1").doesNotContain("ACTIVE");
    assertThat(baton("status", "--check").exitCode()).as("status is DOWN").isEqualTo(11);

    Files.createFile(file("promoted"));
    group().awaitActive("m1");
    assertThat(baton("members").output()).contains("ACTIVE");
  }

  @ParameterizedTest
  @EnumSource
  void aBackgroundProcessOfOnActiveLivesUntilTheMemberBecomesPassive(ContainmentOption level)
      throws Exception {
    member("m1", level)
        .options(warm("exec 9>lock; flock 9; sleep 600 &", "true"))
        .startActive(IDLE);
    idleMember("m2");
    assertThat(isLocked()).as("the background process is alive while active").isTrue();

    switchoverTo("m2");

    assertThat(isLocked()).as("the background process is alive while passive").isFalse();
  }

  private boolean isLocked() {
    return host.tryRun(List.of("flock", "--nonblock", "lock", "true")).exitCode() != 0;
  }

  private static boolean acceptsWrites(Postgres postgres) {
    return postgres.trySql("create table probe (); drop table probe").exitCode() == 0;
  }

  /** Returns a shell line that waits for the server, and allows or forbids writes. */
  private String readOnlyHook(Postgres postgres, boolean readOnly) {
    return """
    sql() { %s/psql -X -At -h %s -p %d -U postgres -c "$1"; }
    until [ "$(sql 'show default_transaction_read_only')" = %4$s ]; do
      sql 'alter system set default_transaction_read_only = %4$s' && sql 'select pg_reload_conf()'
      sleep 0.1
    done
    """
        .formatted(Postgres.programs(), host.address(), postgres.port(), readOnly ? "on" : "off");
  }
}
