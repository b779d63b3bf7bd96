package io.baton.run.api;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import io.baton.agent.internal.base.OptionalRoleWork;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Passes the member's leases on to the API. For the supervisor, the member is active from its first
 * lease until its last one has ended. The agent makes one call at a time.
 */
final class ApiLeases implements ShardListener, RoleListener, OptionalRoleWork {
  private final RoleGrants grants;
  private final RoleListener supervisor;
  private final Set<Lease> held = new HashSet<>();

  ApiLeases(RoleGrants grants, RoleListener supervisor) {
    this.grants = grants;
    this.supervisor = supervisor;
  }

  /** The command has such work only from its first request for the role. */
  @Override
  public boolean hasRoleWork() {
    return false;
  }

  @Override
  public synchronized void onAssigned(List<Lease> leases) throws Exception {
    boolean first = held.isEmpty();
    held.addAll(leases);
    if (first) {
      supervisor.onActive(leases.getFirst());
    }
    grants.onAssigned(leases);
  }

  @Override
  public synchronized void onRevoked(List<Lease> leases, Cause cause) throws Exception {
    leases.forEach(held::remove);
    if (held.isEmpty()) {
      supervisor.onPassive(cause);
    }
    grants.onRevoked(leases, cause);
  }

  @Override
  public void onActive(Lease lease) throws Exception {
    onAssigned(List.of(lease));
  }

  @Override
  public synchronized void onPassive(Cause cause) throws Exception {
    onRevoked(List.copyOf(held), cause);
  }
}
