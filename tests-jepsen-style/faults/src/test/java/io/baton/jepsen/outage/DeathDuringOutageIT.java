package io.baton.jepsen.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * One member of each group loses power while the coordinators are down, and stays away until its
 * group works again. Work never overlaps, and no acknowledged commit is lost.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.PYTHON, Need.RELEASES})
@Isolated // A promise outlasts a stall of only about a second.
@WithTestbed
final class DeathDuringOutageIT {
  /** How long the outage lasts before the deaths, and again after them. */
  private static final Duration OUTAGE = Deployment.TTL.plusSeconds(2);

  private enum Victim {
    STANDBY,
    HOLDER
  }

  private enum Recovery {
    RESTART,
    RESTORE
  }

  @Test
  void aStandbyDiesAndTheGroupRecoversByItselfAfterARestart(Testbed testbed) throws Exception {
    run(testbed, Victim.STANDBY, Recovery.RESTART);
  }

  @Test
  void aStandbyDiesAndTheStatusNamesTheRemedyAfterARestore(Testbed testbed) throws Exception {
    run(testbed, Victim.STANDBY, Recovery.RESTORE);
  }

  @Test
  void theHolderDiesAndTheGroupRecoversByItselfAfterARestart(Testbed testbed) throws Exception {
    run(testbed, Victim.HOLDER, Recovery.RESTART);
  }

  @Test
  void theHolderDiesAndTheStatusNamesTheRemedyAfterARestore(Testbed testbed) throws Exception {
    run(testbed, Victim.HOLDER, Recovery.RESTORE);
  }

  private static void run(Testbed testbed, Victim victim, Recovery recovery) throws Exception {
    Deployment deployment = new Deployment(testbed, 1, Deployment.SHORT_WAIT);
    FaultRepair startCoordinators = deployment.powerOffCoordinators();
    TimeUnit.MILLISECONDS.sleep(OUTAGE.toMillis());
    deployment.assertUninterrupted("before the deaths");

    Map<Service, Machine> survivors = new LinkedHashMap<>();
    List<FaultRepair> revivals = new ArrayList<>();
    for (Service service : deployment.services) {
      Machine holder = deployment.holder(service);
      Machine dead = victim == Victim.HOLDER ? holder : service.other(holder);
      survivors.put(service, service.other(dead));
      revivals.add(dead.powerOff());
      revivals.add(() -> service.start(dead));
    }
    long quietMillis = System.currentTimeMillis() + Deployment.TTL.toMillis();
    TimeUnit.MILLISECONDS.sleep(OUTAGE.toMillis());
    survivors.forEach((service, survivor) ->
        assertThat(service.work.hasWorkSince(quietMillis, survivor.name()))
            .as("%s works without coordinators and without its peer", survivor)
            .isFalse());

    if (recovery == Recovery.RESTORE) {
      deployment.eraseDisks();
      deployment.restore();
    }
    startCoordinators.repair();
    testbed.cluster().awaitServing();
    for (Service service : deployment.services) {
      Machine survivor = survivors.get(service);
      if (recovery == Recovery.RESTORE) {
        followTheStatus(deployment, service, survivor);
      }
      deployment.awaitWork(service, survivor, Duration.ZERO);
    }

    FaultRepair.all(revivals).repair();
    for (Service service : deployment.services) {
      deployment.awaitSettled(service);
      deployment.awaitWork(service, deployment.holder(service), Duration.ZERO);
      deployment.assertSafe(service, deployment.holder(service));
    }
  }

  /**
   * Runs the commands that the status names for the group, also by way of {@code baton explain},
   * until the survivor works.
   */
  private static void followTheStatus(Deployment deployment, Service service, Machine survivor) {
    long from = System.currentTimeMillis();
    Pattern remedy =
        Pattern.compile("baton ((resume|failover) " + service + "( --to [\\w-]+| --[a-z-]+)*)");
    Deployment.eventually(survivor + " works, or the status names a remedy")
        .until(() -> {
          if (service.work.hasWorkSince(from, survivor.name())) {
            return true;
          }
          String advice = deployment.baton("status");
          if (advice.contains("baton explain " + service)) {
            advice += deployment.baton("explain " + service);
          }
          Matcher named = remedy.matcher(advice);
          if (named.find()) {
            String command = named.group(1).replace("MEMBER", survivor.name());
            System.out.println("$ baton " + command + "\n" + deployment.baton(command));
          }
          return false;
        });
  }
}
