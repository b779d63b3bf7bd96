package io.baton.agent.internal.port;

import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.runtime.BackgroundLog;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Warns a member that is to survive outages if its group's policy would stop it. The warning is
 * repeated whenever the group loses the policy again. Not thread-safe.
 */
public final class OutagePolicyWarning {
  private final Set<String> warned = new HashSet<>();
  private final Consumer<String> log;

  /** Creates a warning with a logger of its own, which {@code baton run} shows. */
  public OutagePolicyWarning() {
    this(line ->
        BackgroundLog.submit(() -> LoggerFactory.getLogger("io.baton.agent.outages").warn(line)));
  }

  OutagePolicyWarning(Consumer<String> log) {
    this.log = log;
  }

  /** Takes note of a group's current policy. */
  public void update(String group, CoordinatorLossPolicy policy) {
    if (policy != CoordinatorLossPolicy.STOP) {
      warned.remove(group);
    } else if (warned.add(group)) {
      log.accept(
          ("group %1$s: survive-outages has no effect yet, so an outage of the coordinators stops the active member;"
                  + " if the group is active-passive and all members have the option, run:"
                  + " baton group set %1$s --on-coordinator-loss hold-if-peers-agree")
              .formatted(group));
    }
  }
}
