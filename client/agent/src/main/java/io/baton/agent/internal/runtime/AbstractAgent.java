package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Implements the methods of {@link Agent} that take a group name by calling the group's handle. */
@SuppressWarnings("InlineMeSuggester")
public abstract class AbstractAgent implements Agent {
  protected AbstractAgent() {}

  @Override
  public abstract GroupHandle group(String name);

  @Override
  @Deprecated(since = "0.4.0")
  public Role role(String group) {
    return group(group).role();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Optional<Lease> lease(String group) {
    return group(group).lease();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public List<Lease> leases(String group) {
    return group(group).leases();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Optional<Lease> lease(String group, int slot) {
    return group(group).lease(slot);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Lease assertOwns(String group, int slot) {
    return group(group).assertOwns(slot);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Optional<ActiveMember> ownerOf(String group, String key) {
    return group(group).ownerOf(key);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Optional<Lease> awaitActive(String group, Duration timeout) throws InterruptedException {
    return group(group).awaitActive(timeout);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void runWhileActive(String group, ActiveTask task) throws InterruptedException {
    group(group).runWhileActive(task);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    return group(group).runIfActive(task);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public <E extends Exception> boolean runIfActive(String group, int slot, LeaseTask<E> task)
      throws E {
    return group(group).runIfActive(slot, task);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void resign(String group, String reason) {
    group(group).resign(reason);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void fail(String group, String reason) {
    group(group).fail(reason);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void setReadiness(String group, Readiness readiness, String reason) {
    group(group).setReadiness(readiness, reason);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void position(String group, long position) {
    group(group).position(position);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void resyncing(String group, double fraction) {
    group(group).resyncing(fraction);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void progress(String group, String loop) {
    group(group).progress(loop);
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Locks locks(String group) {
    return group(group).locks();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public Jobs jobs(String group) {
    return group(group).jobs();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public List<ActiveMember> activeMembers(String group) {
    return group(group).activeMembers();
  }
}
