package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The suite on H2 over TCP. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
final class H2ServerIT extends Conformance implements MixedVersionCases, SlowCases {
  @Override
  Server startServer() throws Exception {
    return H2Server.overTcp();
  }
}
