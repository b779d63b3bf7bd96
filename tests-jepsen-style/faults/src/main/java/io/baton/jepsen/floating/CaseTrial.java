package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.trials.TrialLog;
import java.time.Duration;
import java.util.List;

/**
 * Runs the cases in sequence in one lab, and checks that no address answers from two machines
 * meanwhile.
 */
final class CaseTrial {
  @FunctionalInterface
  private interface Procedure {
    void run(CaseContext context) throws Exception;
  }

  private record Case(String name, Procedure procedure) {}

  private static final List<Case> CASES =
      List.of(
          new Case("freeze", context -> FreezeCase.run(context, false)),
          new Case("freeze-pid-1", context -> FreezeCase.run(context, true)),
          new Case("announcement", HandoverCases::announcement),
          new Case("no-command", context -> HandoverCases.shutdown(context, List.of())),
          new Case(
              "capabilities",
              context ->
                  HandoverCases.shutdown(
                      context,
                      CaseContext.asUser("+net_admin,+net_raw"),
                      "--",
                      "sleep",
                      "infinity")),
          new Case("proxy", BalancerCases::proxy),
          new Case("haproxy", BalancerCases::haproxy),
          new Case("link-down", HandoverCases::linkDown),
          new Case("no-privileges", context -> new RefusalCases(context).missingPrivileges()),
          new Case("unknown-interface", context -> new RefusalCases(context).unknownInterface()),
          new Case("permanent-address", context -> new RefusalCases(context).permanentAddress()),
          new Case("group-settings", context -> new RefusalCases(context).groupSettings()));

  private CaseTrial() {}

  static List<String> names() {
    return CASES.stream().map(Case::name).toList();
  }

  static void run(Lab lab, List<String> selected, TrialLog log) throws Exception {
    lab.startProbing();
    checkProber(lab);
    LocalCluster cluster = lab.startCoordinators();
    for (Case each : CASES) {
      if (selected.contains(each.name())) {
        runCase(new CaseContext(lab, cluster, each.name(), log), each.procedure());
      }
    }
    lab.checkProbes(log);
  }

  private static void runCase(CaseContext context, Procedure procedure) throws Exception {
    List<ProcessHandle> permanent = ProcessHandle.current().descendants().toList();
    TrialLog log = context.log();
    int violations = log.violationCount();
    long start = System.nanoTime();
    try {
      procedure.run(context);
    } catch (IllegalStateException e) {
      log.recordViolation("%s: %s", context.name(), e);
    }
    List<ProcessHandle> started =
        ProcessHandle.current()
            .descendants()
            .filter(process -> !permanent.contains(process))
            .toList();
    Signals.send("STOP", started);
    started.forEach(ProcessHandle::destroyForcibly);
    removeAddresses(context.lab());
    long end = System.nanoTime();
    List<Duration> overlaps = context.lab().history().overlaps(start, end);
    context.check(overlaps.isEmpty(), "an address answered from two machines for " + overlaps);
    log.print(
        "%s: %s in %d s",
        context.name(),
        log.violationCount() == violations ? "passed" : "FAILED",
        Duration.ofNanos(end - start).toSeconds());
  }

  /** Verifies for each family that the probes detect an address on both sides of a partition. */
  private static void checkProber(Lab lab) throws InterruptedException {
    FaultRepair partition = lab.partition(0, Lab.others(0));
    for (AddressFamily family : AddressFamily.values()) {
      long start = System.nanoTime();
      for (int machine : List.of(0, 1)) {
        lab.machine(machine).addAddress(family);
      }
      Lab.await(
          "the probes to detect a duplicate of " + family.address(),
          () -> !lab.history().overlaps(start, Long.MAX_VALUE).isEmpty());
      removeAddresses(lab);
    }
    partition.repair();
  }

  private static void removeAddresses(Lab lab) {
    for (int machine : Lab.MACHINES) {
      for (AddressFamily family : AddressFamily.values()) {
        lab.machine(machine).removeAddress(family);
      }
    }
  }
}
