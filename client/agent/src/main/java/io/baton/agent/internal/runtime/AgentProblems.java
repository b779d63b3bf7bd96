package io.baton.agent.internal.runtime;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers what is wrong with an agent, for its API and its role endpoints. Thread-safe. */
record AgentProblems(AgentEngine engine) {
  /** See {@link io.baton.agent.Agent#isBroken}. */
  boolean isBroken() {
    return engine.errors().isBroken()
        || engine.read(AgentCore::isClusterReplaced)
        || engine.groups().all().stream()
            .map(GroupEngine::snapshot)
            .anyMatch(RoleSnapshot::needsRestart);
  }

  Optional<String> problem() {
    return engine.read(_ -> engine.errors().problem().or(engine.effects().problems()::text));
  }

  List<AgentProblem> problems() {
    return engine.read(_ ->
        engine
            .errors()
            .problem()
            .map(text -> List.of(new AgentProblem(ProblemCode.UNAVAILABLE, text)))
            .orElseGet(
                () -> engine.effects().problems().list(this::notReadyCode, otherProblems())));
  }

  private ProblemCode notReadyCode(String group) {
    return engine.groups().get(group).notReadyCode();
  }

  private List<AgentProblem> otherProblems() {
    return engine.groups().all().stream()
        .map(GroupEngine::runtime)
        .flatMap(group ->
            Stream.concat(
                Stream.ofNullable(group.claimRejection()), Stream.ofNullable(group.slotMismatch())))
        .toList();
  }
}
