package io.baton.jepsen.fuzz;

import java.util.List;

/** What {@link PortFuzz} sends into each kind of port. {@code method} is one for raw calls. */
interface Traffic {
  /** How many send at once. */
  int CALLERS = 8;

  /** Those of a port, for one who connects to it. */
  interface Methods {
    List<FuzzTarget> of(GrpcPort port) throws Exception;
  }

  /** The directory of the member's credentials; empty for none. */
  String memberCredentials();

  void http(String name, int port, String... pages) throws InterruptedException;

  void grpc(String name, int port, String method, Methods methods) throws Exception;

  void raft(String name, int port, String method) throws Exception;

  void api(String name, int port, String method, Methods methods) throws Exception;
}
