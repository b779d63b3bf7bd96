package io.baton.jepsen.connections;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;

/**
 * Runs a member or a watch, and prints its callbacks. The arguments are kind, endpoints and group.
 */
public final class ClientMain implements RoleListener, GroupListener {
  private ClientMain() {}

  public static void main(String[] args) throws InterruptedException {
    if (args[0].equals("watch")) {
      var _ =
          GroupWatch.builder().endpoints(args[1]).group(args[2]).listener(new ClientMain()).open();
    } else {
      Agent.builder()
          .endpoints(args[1])
          .group(args[2])
          .member("m")
          .listener(new ClientMain())
          .start()
          .group()
          .ready();
    }
    Thread.currentThread().join();
  }

  @Override
  public void onActive(Lease lease) {
    System.out.println("> active");
  }

  @Override
  public void onPassive(Cause cause) {
    System.out.println("> passive");
  }

  @Override
  public void changed(GroupSnapshot snapshot) {
    System.out.println("> exists " + snapshot.exists());
  }

  @Override
  public void connectionChanged(boolean connected) {
    System.out.println("> connected " + connected);
  }
}
