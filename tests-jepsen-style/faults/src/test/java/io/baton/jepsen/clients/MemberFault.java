package io.baton.jepsen.clients;

import static io.baton.jepsen.supervised.ProcessFault.Effect.FROZEN;
import static io.baton.jepsen.supervised.ProcessFault.Effect.KILLED;

import io.baton.jepsen.clients.ProgramGroup.Holder;
import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.supervised.MemberPair;
import io.baton.jepsen.supervised.ProcessFault.Effect;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;

/** A fault at the active member of a {@link ProgramGroup}. */
enum MemberFault {
  SWITCHOVER,
  RELOAD,
  WORKER_KILLED,
  WORKER_FROZEN,
  WORKER_WITH_CHILD_KILLED,
  WORKER_WITH_CHILD_FROZEN,
  SUPERVISOR_KILLED,
  SUPERVISOR_FROZEN,
  GUARD_KILLED,
  /** This alone need not stop the work, so a switchover follows. */
  GUARD_FROZEN,
  PARTITION;

  /**
   * Injects the fault, and repairs it only after a successor has begun, so that every fault tests
   * for an overlap. Returns once all work has resumed.
   */
  void run(Testbed testbed, ProgramGroup group) throws IOException, InterruptedException {
    boolean withChild = this == WORKER_WITH_CHILD_KILLED || this == WORKER_WITH_CHILD_FROZEN;
    if (withChild) {
      Files.createFile(group.childFlag());
    }
    Holder holder = group.awaitHolder(withChild);
    Files.deleteIfExists(group.childFlag());
    System.out.printf(
        "%s %s: %s at %s%n", LocalTime.now(ZoneOffset.UTC), holder.machine(), this, holder.line());
    FaultRepair fault = inject(testbed, group, holder);
    try {
      group.log().awaitNext("a successor after " + this, line -> succeeds(line, holder.line()));
    } finally {
      fault.repair();
    }
    group.awaitWork();
    group.assertNoViolations();
  }

  private FaultRepair inject(Testbed testbed, ProgramGroup group, Holder holder)
      throws InterruptedException {
    SupervisorProcess supervision = holder.supervision();
    FaultRepair repair =
        switch (this) {
          case SWITCHOVER -> () -> {};
          case RELOAD -> {
            Signals.send("HUP", List.of(supervision.supervisor()));
            yield () -> {};
          }
          case WORKER_KILLED, WORKER_WITH_CHILD_KILLED -> signal(KILLED, holder.worker());
          case WORKER_FROZEN, WORKER_WITH_CHILD_FROZEN -> signal(FROZEN, holder.worker());
          case SUPERVISOR_KILLED -> signal(KILLED, supervision.supervisor());
          case SUPERVISOR_FROZEN -> signal(FROZEN, supervision.supervisor());
          case GUARD_KILLED -> signal(KILLED, supervision.guard());
          case GUARD_FROZEN -> signal(FROZEN, supervision.guard());
          case PARTITION -> holder.machine().partitionFrom(List.of(testbed.machine("n1")));
        };
    if (this == SWITCHOVER || this == GUARD_FROZEN) {
      group.group().switchoverTo(MemberPair.other(holder.line().member()));
    }
    return repair;
  }

  private static FaultRepair signal(Effect effect, ProcessHandle process) {
    effect.inject(process);
    return () -> Signals.send("CONT", List.of(process));
  }

  private boolean succeeds(Line line, Line before) {
    return line.isRole()
        && switch (this) {
          case SWITCHOVER, SUPERVISOR_KILLED, SUPERVISOR_FROZEN, GUARD_FROZEN, PARTITION ->
              !line.member().equals(before.member());
          default -> !line.holder().equals(before.holder());
        };
  }
}
