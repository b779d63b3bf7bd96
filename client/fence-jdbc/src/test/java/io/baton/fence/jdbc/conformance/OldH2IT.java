package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.Server;

/**
 * The cases for what release 0.2.0 did on H2 2.1, which has no SKIP LOCKED. Run it with {@code
 * -Dh2.version=2.1.214}.
 */
final class OldH2IT extends ServerSuite
    implements EpochCases, LostClaimCases, DueTimeCases, ManualSqlCases, SetupCases {
  @Override
  Server startServer() throws Exception {
    return H2Server.embedded();
  }
}
