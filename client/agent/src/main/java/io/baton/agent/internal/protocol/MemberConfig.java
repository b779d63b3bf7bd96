package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The identity and settings of the agent's member in one group.
 *
 * @param incarnation the UUID of this start of the member's process
 * @param directory the identity of the locked state directory, or an empty string if it proves
 *     nothing
 * @param deadIncarnations the earlier incarnations that used this same directory. They are dead,
 *     because this process holds its lock
 * @param address the address advertised to clients of the service; may be empty
 * @param readiness the initial readiness
 * @param batched whether one callback covers all leases that start, or all that end for the same
 *     cause, instead of one lease at a time
 * @param slotTasks whether a task runs for each slot
 * @param resyncs whether the member is SYNCING after its membership has ended, until it has
 *     resynced
 * @param createGroup the settings with which to create the group if it is missing, or null
 * @param trialNanos how long the work must run without failure for a rollout ID to pass
 */
public record MemberConfig(
    String group,
    String member,
    String incarnation,
    String directory,
    List<String> deadIncarnations,
    String address,
    Map<String, String> metadata,
    ReportedLocation site,
    Readiness readiness,
    boolean batched,
    boolean slotTasks,
    boolean resyncs,
    @Nullable Map<String, String> createGroup,
    long trialNanos) {
  public MemberConfig {
    deadIncarnations = List.copyOf(deadIncarnations);
    metadata = Collections.unmodifiableMap(new LinkedHashMap<>(metadata));
  }

  /** Returns the settings with which to end a membership that the agent no longer wants. */
  static MemberConfig ofStray(String group) {
    return new MemberConfig(
        group,
        "",
        "",
        "",
        List.of(),
        "",
        Map.of(),
        ReportedLocation.UNKNOWN,
        Readiness.SYNCING,
        false,
        false,
        false,
        null,
        0);
  }

  MemberConfig withoutCreateGroup() {
    return new MemberConfig(
        group,
        member,
        incarnation,
        directory,
        deadIncarnations,
        address,
        metadata,
        site,
        readiness,
        batched,
        slotTasks,
        resyncs,
        null,
        trialNanos);
  }
}
