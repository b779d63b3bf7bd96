package io.baton.agent;

import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The handle of a program's own {@link Agent} that does not override {@link Agent#group(String)}.
 * It calls the agent's methods that take a group name.
 */
@SuppressWarnings("deprecation")
record AgentMethodsHandle(Agent agent, String name) implements GroupHandle {
  AgentMethodsHandle {
    if (!agent.groups().contains(name)) {
      throw new IllegalArgumentException("the agent does not belong to group " + name);
    }
  }

  @Override
  public Duration demoteDeadline() {
    return lease().map(Lease::demoteDeadline).orElse(Duration.ofSeconds(10));
  }

  @Override
  public Role role() {
    return agent.role(name);
  }

  @Override
  public Optional<Lease> lease() {
    return agent.lease(name);
  }

  @Override
  public List<Lease> leases() {
    return agent.leases(name);
  }

  @Override
  public Optional<Lease> lease(int slot) {
    return agent.lease(name, slot);
  }

  @Override
  public boolean owns(int slot) {
    return agent.owns(name, slot);
  }

  @Override
  public Lease assertOwns(int slot) {
    return agent.assertOwns(name, slot);
  }

  @Override
  public Optional<ActiveMember> ownerOf(String key) {
    return agent.ownerOf(name, key);
  }

  @Override
  public Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    return agent.awaitActive(name, timeout);
  }

  @Override
  public void runWhileActive(ActiveTask task) throws InterruptedException {
    agent.runWhileActive(name, task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    return agent.runIfActive(name, task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return agent.runIfActive(name, slot, task);
  }

  @Override
  public void resign(String reason) {
    agent.resign(name, reason);
  }

  @Override
  public void fail(String reason) {
    agent.fail(name, reason);
  }

  @Override
  public void setReadiness(Readiness readiness, String reason) {
    agent.setReadiness(name, readiness, reason);
  }

  @Override
  public void position(long position) {
    agent.position(name, position);
  }

  @Override
  public void resyncing(double fraction) {
    agent.resyncing(name, fraction);
  }

  @Override
  public void progress(String loop) {
    agent.progress(name, loop);
  }

  @Override
  public Locks locks() {
    return agent.locks(name);
  }

  @Override
  public Jobs jobs() {
    return agent.jobs(name);
  }

  @Override
  public List<ActiveMember> activeMembers() {
    return agent.activeMembers(name);
  }

  @Override
  public Optional<ActiveMember> activeMember() {
    return agent.activeMember(name);
  }
}
