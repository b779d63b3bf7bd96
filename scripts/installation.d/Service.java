package service;

import io.baton.fence.jdbc.Fence;
import io.baton.grpc.BatonNameResolverProvider;
import java.io.IOException;

/** A member that is compiled against each of the client libraries, and loads a class from each. */
public final class Service {
  private Service() {}

  /** Runs the member. The arguments are the endpoints, the group and the member id. */
  public static void main(String[] args) throws IOException, InterruptedException {
    System.out.println("beside " + Fence.class + " and " + BatonNameResolverProvider.class);
    Member.run(args);
  }
}
