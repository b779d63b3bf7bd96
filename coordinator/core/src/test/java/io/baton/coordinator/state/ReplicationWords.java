package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaActivity;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands and the output of scenario transcripts that concern replicated data. */
final class ReplicationWords {
  private ReplicationWords() {}

  /**
   * Parses {@code replica AGENT GROUP OFFSET}. The report is fresh unless {@code stale=1}. With
   * {@code follows=1}, its source is the latest primary, and with {@code final=1}, the offset is
   * the member's final one. {@code source=EPOCH} names an earlier source.
   */
  static Command report(ScenarioWords words, ClusterState state, Group group, Member member) {
    ReplicatedData data = Objects.requireNonNull(group.replication());
    ReplicaRecord known = data.replica(member.id());
    long offset = Long.parseLong(words.word(3));
    boolean follows = words.option("follows", 0) == 1;
    ReplicaReport report =
        new ReplicaReport(
            words.option("sequence", known.reportOf(member).sequence() + 1),
            words.option("data", known.hasData() ? known.dataId() : member.id() + "1"),
            offset,
            words.option("source", follows ? data.lineages().latest().epoch() : 0),
            words.option("stale", 0) == 1 ? 0 : data.succession().positionRequest(),
            words.option("final", 0) == 1 ? known.lineage() : 0,
            offset,
            words.optionsWithPrefix("standby.").entrySet().stream()
                .collect(
                    Collectors.toMap(Map.Entry::getKey, each -> Long.valueOf(each.getValue()))),
            follows,
            words.option("old-agent", 0) == 1 || !state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
                ? null
                : details(words, group, known));
    String readiness = words.wordOr(4, "");
    return new AgentCommand.ReportReplica(
        member.session(),
        member.group(),
        member.joinRevision(),
        report,
        readiness.isEmpty() ? null : MemberReadiness.valueOf(readiness),
        "");
  }

  /**
   * Parses the options for the details. {@code detaches=1} declares the ability for this and later
   * reports, {@code detached=1} uses it for the current lease, and {@code detached-for=EPOCH} for
   * another. {@code next-source=EPOCH} announces a source without that. With {@code tasks=1}, the
   * member supports tasks, and {@code ended=1} ends its task. {@code prepared=REVISION} names the
   * latest release for which it has prepared.
   */
  private static ReplicaDetails details(ScenarioWords words, Group group, ReplicaRecord known) {
    ReplicaDetails before = known.lastReport().details();
    long applied = words.option("applied", -1);
    long prepared = words.option("prepared", -1);
    return new ReplicaDetails(
        applied < 0 ? OptionalLong.empty() : OptionalLong.of(applied),
        words.option("replay-problem", ""),
        "",
        "",
        words.option("detaches", before.detaches() ? 1 : 0) == 1,
        words.option("detached", 0) == 1 ? group.lease(0).epoch() : words.option("detached-for", 0),
        words.option("next-source", words.option("detached-for", 0)),
        words.option("tasks", 0) == 1
            ? List.of(ReplicaTask.Kind.values())
            : before.supportedTasks(),
        words.option("ended", 0) == 1 ? known.task().revision() : before.endedTask(),
        "",
        prepared < 0 ? null : new ReplicaActivity("", false, prepared));
  }

  /** Parses {@code in-sync AGENT GROUP MEMBER,...}. {@code data.MEMBER} overrides a data ID. */
  static Command proposal(ScenarioWords words, Group group, long session, long epoch) {
    ReplicatedData data = Objects.requireNonNull(group.replication());
    Map<String, String> members =
        Stream.of(words.word(3).split(","))
            .collect(
                Collectors.toMap(
                    id -> id, id -> words.option("data." + id, data.replica(id).inSyncId())));
    return new AgentCommand.ProposeInSync(
        session,
        data.group(),
        new InSyncSet(
            epoch,
            words.option("sequence", data.inSync().sequence() + 1),
            members,
            words.option("offset", 0)));
  }

  static List<String> describe(Group group) {
    ReplicatedData data = group.replication();
    return data == null
        ? List.of("     no replication")
        : data.replicas().values().stream().map(replica -> describe(data, replica)).toList();
  }

  private static String describe(ReplicatedData data, ReplicaRecord replica) {
    OptionalLong lag = data.lag(replica);
    return "     %s@%d lineage=%d lag=%s%s"
        .formatted(
            replica.member(),
            replica.offset(),
            replica.lineage(),
            lag.isPresent() ? Long.toString(lag.getAsLong()) : "unknown",
            data.inSync().contains(replica.member()) ? " in-sync" : "");
  }
}
