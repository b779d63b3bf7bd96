package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The suite on embedded H2. */
@Tag(Tier.SLOW)
final class H2Test extends Conformance implements IgnoredErrorCases {
  @Override
  Server startServer() throws Exception {
    return H2Server.embedded();
  }
}
