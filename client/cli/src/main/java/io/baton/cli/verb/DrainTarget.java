package io.baton.cli.verb;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.Failure;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.MemberName;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is drained, or is no more: a member, or a host with all that runs there. */
final class DrainTarget {
  @Parameters(index = "0", arity = "0..1", paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "MEMBER", description = "The member.")
  String member = "";

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description = "Every member that says it runs there, in all groups.")
  String host = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  boolean isHost() {
    return !host.isEmpty();
  }

  /** For people, at the beginning of a sentence. */
  String name() {
    return isHost() ? "Host " + host : member + " of " + group;
  }

  /** Throws {@link Failure} where nothing is named, or two things. */
  DrainRequest.Builder request(Context context) {
    boolean oneMember = !group.isEmpty() && !member.isEmpty() && host.isEmpty();
    boolean allOfAHost = group.isEmpty() && !host.isEmpty();
    if (!oneMember && !allOfAHost) {
      throw new Failure(
          ExitCode.USAGE, "name a group and a member, or a --host, which is of all groups");
    }
    DrainRequest.Builder request = DrainRequest.newBuilder().setActor(context.actor(reason));
    return isHost()
        ? request.setHost(host)
        : request.setMember(MemberName.newBuilder().setGroup(group).setMember(member));
  }
}
