package io.baton.agent.internal.runtime;

import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.witness.CrashWitnesses;
import io.baton.tls.CrashSecrets;
import io.baton.tls.Tokens;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects an {@link AgentEngine} to its {@link CrashWitnesses}. */
final class WitnessLink {
  private final String agentId;
  private final CrashWitnesses witnesses;
  private final Executor serialExecutor;
  private Set<String> published = Set.of();
  private long publishedTtlMillis;

  WitnessLink(
      AgentSettings settings,
      SharedRuntime runtime,
      @Nullable StateDirectory directory,
      Executor serialExecutor) {
    this.serialExecutor = serialExecutor;
    if (directory != null) {
      directory.problem().ifPresent(runtime.log()::warn);
    }
    String secret = Tokens.create();
    agentId = CrashSecrets.agentId(secret);
    String subject =
        settings.groups().stream()
            .findFirst()
            .map(first -> "member " + first.member() + " of group " + first.group())
            .orElse("member " + settings.defaults().member());
    witnesses =
        new CrashWitnesses(
            settings.witness(),
            secret,
            subject,
            settings.stateDirectory(),
            directory == null ? null : directory.socket(),
            runtime.log());
  }

  /** Returns the agent's id, which commits to the secret. */
  String agentId() {
    return agentId;
  }

  CrashWitnesses witnesses() {
    return witnesses;
  }

  /**
   * Passes on changes of the coordinators and of the stop margin. Called under the engine's lock.
   *
   * @param ttlMillis the longest TTL of the agent's groups, or 0 if it has joined none
   */
  void afterInput(AgentCore core, Set<String> coordinators, long ttlMillis) {
    if (!core.isConnected()
        || (ttlMillis == publishedTtlMillis && coordinators.equals(published))) {
      return;
    }
    long marginMillis =
        ttlMillis == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(core.stopMarginNanos(ttlMillis));
    serialExecutor.execute(() -> witnesses.update(coordinators, marginMillis));
    published = coordinators;
    publishedTtlMillis = ttlMillis;
  }
}
