package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.run.address.AddressKeeper;
import io.baton.run.core.StopSequence;
import java.io.IOException;
import java.util.Optional;

/**
 * Holds the floating addresses around the command's activity. They are added first, so that the
 * command can bind to them. They are removed last, but before the agent reports the stop.
 */
final class AddressRoleListener implements RoleListener {
  private final AddressKeeper addresses;
  private final Optional<RoleListener> command;
  private final AgentStatus status;
  private volatile boolean acquired;

  AddressRoleListener(AddressKeeper addresses, Optional<RoleListener> command, AgentStatus status) {
    this.addresses = addresses;
    this.command = command;
    this.status = status;
  }

  @Override
  public void onActive(Lease lease) throws Exception {
    acquired = false;
    try {
      addresses.acquire(lease);
    } catch (IOException e) {
      throw OwnFailures.reportable(e);
    }
    acquired = true;
    if (command.isPresent()) {
      command.get().onActive(lease);
    } else {
      status.log("active under epoch " + lease.epoch());
    }
  }

  @Override
  public void onPassive(Cause cause) throws Exception {
    try {
      if (acquired && command.isPresent()) {
        command.get().onPassive(cause);
      } else if (acquired) {
        status.log("passive: " + StopSequence.label(cause));
      }
    } finally {
      addresses.release();
    }
  }
}
