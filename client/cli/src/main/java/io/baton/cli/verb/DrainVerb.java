package io.baton.cli.verb;

import io.baton.cli.text.Tables;
import io.baton.operator.Drain;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.Everything;
import io.baton.proto.v1.Member;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Empties a member or a host. */
@Command(
    name = "drain",
    description = {
      "Empty a member, or every member of a host, and wait until it is empty.",
      "%n  baton drain GROUP MEMBER%n  baton drain --host HOST%n",
      "A drained member hands its leases over and gets none until it is undrained; a host's "
          + "members do so one after the other. No group gets fewer actives by it than its min-active."
    },
    footer = {
      "",
      "--timeout bounds the waiting; without it: until no lease has left for 1m. What is left then "
          + "is named, the exit code is 7, and the drain goes on."
    })
final class DrainVerb extends Verb {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Mixin DrainTarget target = new DrainTarget();

  @Option(
      names = "--no-wait",
      negatable = true,
      description = "Whether to wait until the leases have left; it does by default.")
  boolean wait = true;

  DrainVerb(Context context) {
    super(context);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    Duration asked = context.timeoutOr(Duration.ZERO);
    if (!asked.isZero()) {
      cluster.endBy(Deadline.in(asked));
    }
    Drain drain = context.operator(cluster).drain(target.request(context).build());
    if (target.isHost()) {
      warnOfAnEmptyHost(new Everything(cluster, false).members(""));
    }
    if (!wait) {
      context.print(
          drain.begun(),
          () -> target.name() + " is being drained. What it still holds: baton leases");
      return ExitCode.OK;
    }
    if (asked.isZero()) {
      drain.awaitWhileLeasesLeave(PATIENCE, context::notice);
    } else {
      drain.await(asked, context::notice);
    }
    context.print(drain.begun(), () -> target.name() + " is drained.");
    return ExitCode.OK;
  }

  /** It may be down, and it may be misspelt. */
  private void warnOfAnEmptyHost(List<Member> members) {
    List<String> hosts =
        members.stream()
            .filter(member -> !Tables.isGone(member))
            .map(member -> member.getSite().getHost())
            .filter(host -> !host.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (!hosts.contains(target.host)) {
      context.notice(
          "warning: no member says that it runs on "
              + target.host
              + " now; "
              + (hosts.isEmpty()
                  ? "none names its host"
                  : "members run on: " + String.join(", ", hosts)));
    }
  }
}
