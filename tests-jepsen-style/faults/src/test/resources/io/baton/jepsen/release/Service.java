package service;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.fence.jdbc.Fence;
import io.baton.grpc.BatonNameResolverProvider;

/**
 * A member that loads a class from each core library. The arguments are the endpoints and its id.
 */
public final class Service implements RoleListener {
  public static void main(String[] args) throws InterruptedException {
    System.out.println("beside " + Fence.class + " and " + BatonNameResolverProvider.class);
    Agent.builder()
        .endpoints(args[0])
        .group("jobs")
        .member(args[1])
        .listener(new Service())
        .start()
        .group()
        .ready();
    Thread.currentThread().join();
  }

  @Override
  public void onActive(Lease lease) {
    System.out.println("active under epoch " + lease.epoch());
  }

  @Override
  public void onPassive(Cause cause) {}
}
