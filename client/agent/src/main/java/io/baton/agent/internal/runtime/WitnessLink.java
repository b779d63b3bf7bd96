package io.baton.agent.internal.runtime;

import io.baton.agent.internal.base.LatestValueMailbox;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.witness.CrashWitnesses;
import io.baton.agent.internal.witness.WitnessSocket;
import io.baton.tls.CrashSecrets;
import io.baton.tls.Tokens;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Connects an {@link AgentEngine} to its {@link CrashWitnesses}. Does nothing for an agent that
 * cannot have any.
 */
final class WitnessLink {
  private final AgentSettings settings;
  private final SharedRuntime runtime;
  private final @Nullable WitnessSocket socket;
  private final @Nullable String secret;
  private volatile @Nullable CrashWitnesses witnesses;
  private volatile @Nullable LatestValueMailbox<Set<String>> updates;
  private Set<String> published = Set.of();

  WitnessLink(AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    this.settings = settings;
    this.runtime = runtime;
    socket = directory == null ? null : directory.socket();
    if (directory != null) {
      directory.problem().ifPresent(runtime.log()::warn);
    }
    secret = socket != null || settings.witness().startsProcess() ? Tokens.create() : null;
  }

  /** Creates the agent's id, which commits to the secret if there is one. */
  String createAgentId() {
    return secret == null ? UUID.randomUUID().toString() : CrashSecrets.agentId(secret);
  }

  void start() {
    if (secret == null) {
      return;
    }
    String subject =
        settings.groups().stream()
            .findFirst()
            .map(first -> "member " + first.member() + " of group " + first.group())
            .orElse("member " + settings.defaults().member());
    CrashWitnesses started =
        CrashWitnesses.start(
            settings.witness(), secret, subject, settings.stateDirectory(), socket, runtime.log());
    if (started != null) {
      witnesses = started;
      updates =
          new LatestValueMailbox<>(
              "the crash witness",
              (group, addresses) -> started.setCoordinators(addresses),
              runtime.observers(),
              runtime.log());
    }
  }

  /** Passes on changes of the coordinators. Called under the engine's lock. */
  void afterInput(AgentCore core, Set<String> coordinators) {
    LatestValueMailbox<Set<String>> mailbox = updates;
    if (mailbox == null || !core.isConnected()) {
      return;
    }
    if (!coordinators.equals(published)) {
      published = coordinators;
      mailbox.changed("", coordinators);
    }
  }

  void close() {
    CrashWitnesses started = witnesses;
    if (started != null) {
      started.close();
    }
  }
}
