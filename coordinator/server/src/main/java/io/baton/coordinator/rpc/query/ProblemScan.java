package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.FilteredGroups;
import io.baton.proto.v1.GetStatusResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the groups that have a problem to a status. It works in short steps, so that rounds are
 * applied in between. Owned by the core thread.
 */
public final class ProblemScan {
  private static final Logger LOG = LoggerFactory.getLogger(ProblemScan.class);

  /** The groups and members that one step examines. */
  private static final int STEP_SIZE = 500;

  /** The steps of one request, which must end well within a client's timeout. */
  private static final int MAX_STEPS = 20;

  private final ClusterQueries cluster;
  private final GroupScope scope;
  private final GetStatusResponse withoutGroups;
  private final GetStatusResponse.Builder response;
  private final FilteredGroups.Builder filtered;
  private int steps;

  ProblemScan(
      ClusterQueries cluster, GroupScope scope, GetStatusResponse withoutGroups, String after) {
    this.cluster = cluster;
    this.scope = scope;
    this.withoutGroups = withoutGroups.toBuilder().clearProblemOnsets().build();
    this.response = withoutGroups.toBuilder();
    this.filtered = FilteredGroups.newBuilder().setNext(after);
  }

  /** Examines the next groups, and returns whether the response is complete. */
  public boolean step(StateView view) {
    StateCodec codec = new StateCodec(view, cluster.specWarnings(), scope);
    GetStatusResponse.Builder part = withoutGroups.toBuilder();
    Set<String> kept = new HashSet<>();
    String after = filtered.getNext();
    filtered.clearNext();
    long bytes = 0;
    for (Group group : scope.select(view.state().groups(), after)) {
      String name = group.info().name();
      if (name.equals(after)) {
        continue;
      } else if (size(part) >= STEP_SIZE || bytes > GroupRange.MAX_BYTES) {
        filtered.setNext(part.getGroups(part.getGroupsCount() - 1).getName());
        break;
      }
      bytes += group.estimatedBytes();
      part.addGroups(cluster.survival().addTo(codec.encode(group), view));
      if (group.members().size() > FieldValidation.MAX_PAGE) {
        filtered.addWithoutMembers(name);
        kept.add(name);
      } else {
        group.members().values().stream().map(codec.members(group)).forEach(part::addMembers);
      }
      if (!view.state().jobs().count(name).problems().isEmpty()) {
        kept.add(name);
      }
    }
    keepRelevant(part.build(), kept);
    return filtered.getNext().isEmpty()
        || ++steps == MAX_STEPS
        || size(response) >= FieldValidation.MAX_PAGE;
  }

  private static int size(GetStatusResponse.Builder status) {
    return status.getGroupsCount() + status.getMembersCount();
  }

  private void keepRelevant(GetStatusResponse part, Set<String> kept) {
    try {
      kept.addAll(Problems.relevantGroups(ProblemFacts.of(part, List.of())));
    } catch (RuntimeException e) {
      // An exception on the core thread would stop one leader after another.
      LOG.warn("failed to derive the problems of some groups; leaving that to the client", e);
      part.getGroupsList().forEach(group -> kept.add(group.getName()));
    }
    for (var group : part.getGroupsList()) {
      if (kept.contains(group.getName())) {
        response.addGroups(group);
      } else {
        filtered.setOmitted(filtered.getOmitted() + 1);
      }
    }
    part.getMembersList().stream()
        .filter(member -> kept.contains(member.getGroup()))
        .forEach(response::addMembers);
  }

  public GetStatusResponse response() {
    return response.setFiltered(filtered).build();
  }
}
