package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.EventCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.KeptRoleCodec;
import io.baton.coordinator.rpc.codec.LeaseCodec;
import io.baton.coordinator.rpc.codec.ReplicationCodec;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.rpc.codec.VacancyCodec;
import io.baton.coordinator.rpc.codec.WaitingFailoverCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.KeptRole;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains which member would be granted a slot now, or was granted it at a past revision, and why
 * the other members were not chosen.
 */
public final class ExplainQuery {
  private ExplainQuery() {}

  /** The result of the query: either a response or a rejection. */
  public record Result(@Nullable ExplainResponse response, Outcome.@Nullable Rejected rejection) {
    private static Result of(Optional<ExplainResponse> found, Supplier<Outcome.Rejected> none) {
      return found.map(r -> new Result(r, null)).orElseGet(() -> new Result(null, none.get()));
    }

    public void send(StreamObserver<ExplainResponse> out) {
      if (response != null) {
        UnaryResponse.send(out, response);
      } else if (rejection != null) {
        out.onError(GrpcErrors.of(rejection));
      }
    }
  }

  public static Function<StateView, Result> of(ExplainRequest request, GroupScope scope) {
    String group = FieldValidation.name("group", request.getGroup());
    int slot = FieldValidation.number("slot", request.getSlot());
    long atRevision = FieldValidation.number("at_revision", request.getAtRevision());
    return atRevision == 0
        ? view ->
            Result.of(explainCurrent(view, scope, group, slot), () -> noSlot(view, group, slot))
        : view ->
            Result.of(
                explainPast(view, group, atRevision), () -> noDecision(view, group, atRevision));
  }

  private static Outcome.Rejected noSlot(StateView view, String groupName, int slot) {
    Group group = view.state().group(groupName);
    if (group == null) {
      return notFound("group", "there is no group " + groupName);
    }
    String others = ranges(group.slots().keySet());
    return notFound(
        "slot",
        "group "
            + groupName
            + " has no slot "
            + slot
            + (others.isEmpty() ? "; it has no slots at all" : "; its slots are " + others));
  }

  /** Formats slot numbers as ranges, such as {@code 0-3, 5}. */
  private static String ranges(Set<Integer> slots) {
    StringBuilder text = new StringBuilder();
    for (int slot : slots) {
      if (!slots.contains(slot - 1)) {
        text.append(text.isEmpty() ? "" : ", ").append(slot);
      } else if (!slots.contains(slot + 1)) {
        text.append('-').append(slot);
      }
    }
    return text.toString();
  }

  private static Outcome.Rejected noDecision(StateView view, String group, long atRevision) {
    long compacted = view.state().cluster().compactedRevision();
    if (atRevision <= compacted) {
      return notFound(
          "at_revision",
          view.state().historyRetentions().isEmpty()
              ? "revision %d has been compacted; the history starts after revision %d"
                  .formatted(atRevision, compacted)
              : "revision %d has been compacted; up to revision %d, the history retains only which member was active and why, and only for a limited time"
                  .formatted(atRevision, compacted));
    }
    return notFound(
        "at_revision",
        "the history has no placement decision for group "
            + group
            + " at revision "
            + atRevision
            + "; use the revision of an event that lists candidates");
  }

  private static Outcome.Rejected notFound(String field, String message) {
    return new Outcome.Rejected(Outcome.Code.NOT_FOUND, field, message);
  }

  private static Optional<ExplainResponse> explainCurrent(
      StateView view, GroupScope scope, String group, int slot) {
    return PlacementExplanation.of(view.state(), group, slot)
        .map(explanation -> {
          ExplainResponse.Builder response =
              response(view, explanation.candidates())
                  .setSlot(explanation.slot())
                  .setHolder(explanation.holder())
                  .setEpoch(explanation.epoch())
                  .setChosen(explanation.chosen());
          lease(view, scope, group, explanation.slot()).ifPresent(response::setLease);
          addKeptRole(view, view.state().requireGroup(group), response);
          addPast(view, scope, view.state().requireGroup(group), response);
          ReplicationCodec.encode(view.state(), view.state().requireGroup(group))
              .ifPresent(response::setReplication);
          StateCodec.crossZoneWaits(view.state(), view.state().requireGroup(group)).stream()
              .filter(wait -> wait.getSlot() == slot)
              .forEach(response::setCrossZoneWait);
          view.waitingFailovers().stream()
              .filter(wait -> wait.group().equals(group))
              .filter(wait -> wait.member().equals(explanation.holder()))
              .map(WaitingFailoverCodec::encode)
              .forEach(response::setWaitingFailover);
          FailoverRule heldBack = explanation.heldBack();
          if (heldBack != null) {
            response.setHeldBack(heldBack.name()).putRules(heldBack.name(), heldBack.text());
          }
          String before = explanation.waitsFor();
          if (before != null) {
            FailoverRule rule = FailoverRule.NOT_ITS_TURN;
            response.putRules(rule.name(), rule.text() + " (" + scope.redact(before) + ")");
          }
          return response.build();
        });
  }

  /** Adds why an unhealthy holder stays. A mark replaces the rule of a standby that it delays. */
  private static void addKeptRole(StateView view, Group group, ExplainResponse.Builder response) {
    Optional.ofNullable(group.lease(response.getSlot()))
        .flatMap(lease -> KeptRoleCodec.encode(view, group, lease))
        .ifPresent(response::setKeptRole);
    String tried = KeptRole.Rule.TRIED.name();
    if (response.getKeptRole().getReasonsList().stream()
        .noneMatch(r -> r.getRule().equals(tried))) {
      return;
    }
    var exclusion = PlacementExplanation.exclusionRules(view.state(), group);
    for (var candidate : response.getCandidatesBuilderList()) {
      Member member = group.member(candidate.getMember());
      if (member != null && member.record().tried() && exclusion.apply(member).isEmpty()) {
        candidate.setRule(tried);
      }
    }
    response.putRules(tried, "it has failed lately, so it replaces only a hung or lost holder");
    Set<String> unused = new HashSet<>(response.getRulesMap().keySet());
    response.getCandidatesList().forEach(candidate -> unused.remove(candidate.getRule()));
    unused.forEach(response::removeRules);
  }

  /** Adds who held a free slot, and who has left a group that has no members. */
  private static void addPast(
      StateView view, GroupScope scope, Group group, ExplainResponse.Builder response) {
    VacancyCodec.lastHolder(group, response.getSlot()).ifPresent(response::setLastHolder);
    if (group.members().values().stream().allMatch(Member::isForOneCommand)) {
      List<Member> former = new ArrayList<>(group.formerMembers());
      Collections.reverse(former);
      former.stream()
          .map(new StateCodec(view, new SpecWarnings(0), scope).members(group))
          .forEach(response::addFormerMembers);
    }
  }

  private static Optional<io.baton.proto.v1.Lease> lease(
      StateView view, GroupScope scope, String name, int slot) {
    Group group = Objects.requireNonNull(view.state().group(name));
    return Optional.ofNullable(group.lease(slot))
        .map(lease -> new LeaseCodec(view, scope).encode(group, lease));
  }

  private static Optional<ExplainResponse> explainPast(
      StateView view, String group, long revision) {
    boolean compacted = revision <= view.state().cluster().compactedRevision();
    List<HistoryEvent> found =
        compacted
            ? view.store().retainedFrom(group, revision, 1)
            : view.store().eventsFrom(revision, 1);
    return found.stream()
        .filter(event -> event.revision() == revision && event.group().equals(group))
        .filter(event -> !event.candidates().isEmpty())
        .findFirst()
        .map(event -> {
          ExplainResponse.Builder response =
              response(view, event.candidates()).setEvent(EventCodec.encode(event));
          event.candidates().stream()
              .filter(candidate -> candidate.rule().choosesMember())
              .findFirst()
              .ifPresent(candidate -> response.setChosen(candidate.member()));
          return response.build();
        });
  }

  private static ExplainResponse.Builder response(StateView view, List<Candidate> candidates) {
    ExplainResponse.Builder response =
        ExplainResponse.newBuilder().setRevision(view.state().revision());
    for (Candidate candidate : candidates) {
      response
          .addCandidates(EventCodec.candidate(candidate))
          .putRules(candidate.rule().name(), candidate.rule().text());
    }
    return response;
  }
}
