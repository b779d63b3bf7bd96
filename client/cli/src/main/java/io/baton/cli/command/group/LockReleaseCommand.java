package io.baton.cli.command.group;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import picocli.CommandLine.Command;

/** Implements {@code baton locks release}, which takes a lock from its holders. */
@Command(
    name = "release",
    description = {
      "Take a lock from its holders, and end its minimum hold time.",
      "The lock is not granted again until the holders' deadlines have passed."
    })
public final class LockReleaseCommand extends ConfirmedJobOrLockCommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    String subject = subject("lock");
    confirm("Release " + subject + "? Its holders must stop their work.", "nothing was released");
    ReleaseLockRequest request =
        ReleaseLockRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    ReleaseLockResponse response = context.operator(cluster).groups().releaseLock(request);
    context.print(response, () -> "Released " + subject + ". " + availability(cluster));
    return ExitCode.OK;
  }

  /** Says when the lock becomes free. The release has succeeded even if that cannot be read. */
  private String availability(ClusterClient cluster) {
    try {
      if (new PagedLister(cluster, false)
          .locks(group).getClaimsList().stream()
              .noneMatch(
                  claim -> claim.getName().equals(name) && claim.getPhase().equals("REVOKED"))) {
        return "It can be granted again now.";
      }
      long ttlMillis = context.operator(cluster).groups().get(group).getSpec().getTtlMillis();
      return "It becomes free in about "
          + TimeFormats.setting(ttlMillis)
          + " (the group's TTL), when its holders' deadlines have passed.";
    } catch (CommandFailure unknown) {
      return "It becomes free after the group's TTL.";
    }
  }
}
