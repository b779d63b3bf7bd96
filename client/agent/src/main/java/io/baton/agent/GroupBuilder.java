package io.baton.agent;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.replication.ReplicatedService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Configures a group that a running agent {@linkplain Agent#join joins}. The settings and their
 * defaults are those of a group in {@link AgentBuilder}. Not thread-safe.
 */
public interface GroupBuilder {
  /**
   * Sets the member's id, in place of the agent's {@linkplain AgentBuilder#defaultMember default}.
   */
  GroupBuilder member(String id);

  /** See {@link AgentBuilder#createGroup(Map)}. */
  GroupBuilder createGroup(Map<String, String> settings);

  /** See {@link AgentBuilder#listener(RoleListener)}. */
  GroupBuilder listener(RoleListener listener);

  /** See {@link AgentBuilder#listener(AsyncRoleListener)}. */
  GroupBuilder listener(AsyncRoleListener listener);

  /** See {@link AgentBuilder#shards(ShardListener)}. */
  GroupBuilder shards(ShardListener listener);

  /** See {@link AgentBuilder#shards(AsyncShardListener)}. */
  GroupBuilder shards(AsyncShardListener listener);

  /** See {@link AgentBuilder#runPerSlot(ActiveTask)}. */
  GroupBuilder runPerSlot(ActiveTask task);

  /** See {@link AgentBuilder#address(String)}. */
  GroupBuilder address(String address);

  /** See {@link AgentBuilder#metadata(String, String)}. */
  GroupBuilder metadata(String key, String value);

  /** See {@link AgentBuilder#weight(int)}. */
  GroupBuilder weight(int weight);

  /** See {@link AgentBuilder#readiness(Readiness)}. */
  GroupBuilder readiness(Readiness readiness);

  /** See {@link AgentBuilder#check(String, Check, CheckSettings)}. */
  GroupBuilder check(String name, Check check, CheckSettings settings);

  /** See {@link AgentBuilder#check(String, Check)}. */
  default GroupBuilder check(String name, Check check) {
    return check(name, check, CheckSettings.DEFAULT);
  }

  /** See {@link AgentBuilder#checksWhileActive(boolean)}. */
  GroupBuilder checksWhileActive(boolean enabled);

  /** See {@link AgentBuilder#ownsSlotsOnlyIf(BooleanSupplier)}. */
  GroupBuilder ownsSlotsOnlyIf(BooleanSupplier condition);

  /** See {@link AgentBuilder#allowSpecCommands(boolean)}. */
  GroupBuilder allowSpecCommands(boolean allow);

  /** See {@link AgentBuilder#specCommandRunner(Function)}. */
  GroupBuilder specCommandRunner(Function<List<String>, Check> runner);

  /** See {@link AgentBuilder#progress(String, Duration)}. */
  GroupBuilder progress(String loop, Duration maxAge);

  /** See {@link AgentBuilder#onResync(Resync)}. */
  GroupBuilder onResync(Resync resync);

  /** See {@link AgentBuilder#replicatedService(ReplicatedService)}. */
  GroupBuilder replicatedService(ReplicatedService service);
}
