package io.baton.jepsen.fuzz;

import java.util.List;

/**
 * Defines the traffic that {@link PortFuzz} sends to each kind of port. The {@code method}
 * parameters name the gRPC method that is used for raw HTTP/2 calls.
 */
interface Traffic {
  /** The number of threads that send concurrently. */
  int CALLERS = 8;

  /** Creates the targets for a port's gRPC methods, given a client's connection to that port. */
  interface Methods {
    List<FuzzTarget> of(GrpcPort port) throws Exception;
  }

  /** Returns the directory with the member's credentials, or an empty string if it has none. */
  String memberCredentials();

  void http(String name, int port, String... pages) throws InterruptedException;

  void grpc(String name, int port, String method, Methods methods) throws Exception;

  void raft(String name, int port, String method) throws Exception;

  void api(String name, int port, String method, Methods methods) throws Exception;
}
