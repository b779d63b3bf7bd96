package io.baton.simulation.invariant;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the status reports a group as down once nobody has worked in it for longer than it
 * takes to notice a crash. The production rules derive the problems from the leader's view of that
 * group.
 */
public final class StatusShowsOutages extends Invariant {
  private static final long MARGIN_MILLIS = 2_000;

  private final SimulatedCluster cluster;
  private final Map<String, Long> explainedAt = new HashMap<>();

  public StatusShowsOutages(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Checks the groups, at a time at which only flaws and the operator disturb them. */
  public void check(SimCoordinator leader) {
    long now = cluster.scheduler().now();
    for (Group group : leader.state().groups().values()) {
      String name = group.info().name();
      List<SimMembership> members = cluster.memberships(name);
      if (cluster.isReplicated(name) || members.stream().anyMatch(StatusShowsOutages::seemsWell)) {
        explainedAt.put(name, now);
      }

      long noticedAt = now - (group.info().spec().ttlMillis() + MARGIN_MILLIS) * SimScheduler.MILLI;
      if (explainedAt.computeIfAbsent(name, first -> now) < noticedAt) {
        explainedAt.put(name, now);

        leader.api().read(false, view -> problems(view, group), new Check(name));
      }
    }
  }

  private static boolean seemsWell(SimMembership member) {
    return !member.failures().running().isEmpty() || member.failures().hangsUnnoticed();
  }

  /** Returns the problems that the status lists for a group. */
  public static List<Problem> problems(StateView view, Group group) {
    StateCodec codec = new StateCodec(view, new SpecWarnings(0), GroupScope.ALL);
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .setFeatureLevel(view.state().cluster().featureLevel())
            .addGroups(codec.encode(group));
    group.members().values().stream().map(codec.members(group)).forEach(status::addMembers);
    return Problems.of(ProblemFacts.of(status.build(), List.of())).ofGroup(group.info().name());
  }

  private final class Check implements ResponseHandler<List<Problem>> {
    private final String group;

    Check(String group) {
      this.group = group;
    }

    @Override
    public void onResponse(List<Problem> problems) {
      cluster.recordCase(CoverageCase.OUTAGE_SHOWN);
      if (Problems.worst(problems).orElse(Severity.NOTE) != Severity.DOWN) {
        recordViolation("nobody works in %s, but its problems are %s".formatted(group, problems));
      }
    }

    @Override
    public void onFailure(RequestFailure failure) {}
  }
}
