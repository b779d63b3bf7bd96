package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.Server;

/** The suite on H2 over TCP. */
final class H2ServerIT extends Conformance implements SlowCases {
  @Override
  Server startServer() throws Exception {
    return H2Server.overTcp();
  }
}
