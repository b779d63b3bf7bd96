package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.proto.v1.GroupSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code baton run --ip} exits with 2 at startup if it cannot work, and names the cause. */
final class AddressRefusalIT extends AddressTestBase {
  private int attempts;

  @Test
  void missingPrivileges() throws InterruptedException {
    expectRefusal(asUser(member("eth0", ""), "-all"), "CAP_NET_");
    expectRefusal(asUser(member("eth0", ""), "+net_raw"), "CAP_NET_ADMIN");
    expectRefusal(asUser(member("eth0", ""), "+net_admin"), "CAP_NET_RAW");
  }

  @Test
  void anUnknownInterface() throws InterruptedException {
    expectRefusal(member("eth9", ""), "eth9");
  }

  @ParameterizedTest
  @EnumSource
  void aPermanentAddress(AddressFamily family) throws InterruptedException {
    family.addTo(network.machine(1));
    expectRefusal(member("eth0", ""), "already configured");
    assertThat(family.showOn(network.machine(1))).contains("valid_lft forever");
  }

  @Test
  void unsafeGroupSettings() throws InterruptedException {
    expectRefusal(member("eth0", "ttl: 4s"), "ttl");
    expectRefusal(member("eth0", "on-coordinator-loss: hold-if-fenced"), "hold-if-fenced");
    // A supervisor cannot join a sharded group at all, with or without an address.
    for (String mode : List.of("all-active", "n-active\nslots: 2")) {
      expectRefusal(member("eth0", "mode: " + mode), "active-passive");
    }
  }

  /** Returns a member of a new group. The error may quote its name, which must not be a cause. */
  private Member member(String device, String settings) {
    attempts++;
    String group = "refused-" + attempts;
    Member member = testbed.member(group, "n2").options(BatonGroup.addressOptions(device));
    if (settings.isEmpty()) {
      testbed.createGroup(group, GroupSpec.getDefaultInstance());
      return member;
    }
    Path file = member.machine().write(group + ".yaml", "group: " + group + "\n" + settings + "\n");
    return member.options("--create-group=" + file);
  }

  private void expectRefusal(Member member, String cause) throws InterruptedException {
    long start = System.nanoTime();
    SupervisorProcess process = member.start(List.of());
    BooleanSupplier answered = () -> network.history().failover(0, start).isPresent();
    ProbedNetwork.await("a refusal", () -> !process.isAlive() || answered.getAsBoolean());

    assertThat(answered.getAsBoolean()).as("the addresses were set").isFalse();
    assertThat(member.log())
        .content()
        .containsIgnoringCase(cause)
        .doesNotContain("could not be started", "\tat ");
    assertThat(process.exitCode()).hasValue(2);
  }
}
