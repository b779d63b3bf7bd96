package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/** Cases in which {@code baton run --ip} must exit with 2 at startup, and name the cause. */
final class RefusalCases {
  private final CaseContext context;
  private final LabHost host;
  private int attempts;

  RefusalCases(CaseContext context) {
    this.context = context;
    this.host = context.lab().machine(0);
  }

  void missingPrivileges() throws InterruptedException {
    expectRefusal(CaseContext.asUser("-all"), "eth0", "", "CAP_NET_");
    expectRefusal(CaseContext.asUser("+net_raw"), "eth0", "", "CAP_NET_ADMIN");
    expectRefusal(CaseContext.asUser("+net_admin"), "eth0", "", "CAP_NET_RAW");
  }

  void unknownInterface() throws InterruptedException {
    expectRefusal(List.of(), "eth9", "", "eth9");
  }

  void permanentAddress() throws InterruptedException {
    for (AddressFamily family : AddressFamily.values()) {
      host.addAddress(family);
      expectRefusal(List.of(), "eth0", "", "already configured");
      context.check(
          host.showAddress(family).contains("valid_lft forever"),
          "the permanent address " + family.address() + " was changed");
      host.removeAddress(family);
    }
  }

  void groupSettings() throws InterruptedException {
    expectRefusal(List.of(), "eth0", "ttl: 4s", "ttl");
    expectRefusal(List.of(), "eth0", "on-coordinator-loss: hold-if-fenced", "hold-if-fenced");
    expectRefusal(List.of(), "eth0", "disconnect-grace: 1s", "disconnect-grace");
    // A supervisor cannot join a sharded group at all, with or without an address.
    for (String mode : List.of("all-active", "n-active\nslots: 2")) {
      expectRefusal(List.of(), "eth0", "mode: " + mode, "active-passive");
    }
  }

  private void expectRefusal(List<String> wrapper, String device, String settings, String cause)
      throws InterruptedException {
    attempts++;
    // The error may quote the group's name, which therefore must not contain the cause.
    String group = "refused-" + CaseTrial.names().indexOf(context.name()) + "-" + attempts;
    List<String> arguments = new ArrayList<>(BatonGroup.addressOptions(device));
    if (settings.isEmpty()) {
      GroupOperator.create(context.cluster(), group, GroupSpec.getDefaultInstance());
    } else {
      arguments.addAll(
          List.of(
              "--create-group",
              host.write(group + ".yaml", "group: " + group + "\n" + settings + "\n")));
    }
    long start = System.nanoTime();
    SupervisorProcess member =
        SupervisorProcess.start(
            group, BatonGroup.batonRun(host, context.cluster(), wrapper, group, arguments));
    BooleanSupplier answered = () -> context.lab().history().failover(1, start).isPresent();
    Lab.await(
        "a refusal in " + host.log(group), () -> !member.isAlive() || answered.getAsBoolean());
    member.close();
    String output = host.readLog(group).strip();
    context.log().print("  %s", output);
    context.check(!output.contains("could not be started"), "the member was granted a lease");
    context.check(!answered.getAsBoolean(), "the addresses were set; see " + host.log(group));
    context.check(
        member.exitCode().orElseThrow() == 2,
        "the exit code is " + member.exitCode().orElseThrow() + " instead of 2");
    context.check(
        output.toLowerCase(Locale.ROOT).contains(cause.toLowerCase(Locale.ROOT)),
        "the error does not mention " + cause);
    context.check(!output.contains("\tat "), "the error contains a stack trace");
  }
}
