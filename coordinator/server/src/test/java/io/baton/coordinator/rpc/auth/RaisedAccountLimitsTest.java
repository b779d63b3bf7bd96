package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.TestSources;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.SessionInfo;
import io.baton.files.InvalidSettingsException;
import io.baton.testing.Tier;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.SLOW)
class RaisedAccountLimitsTest {
  private static final String CONFIGURATION =
      """
      cluster: prod
      node: {id: n1, data-dir: /var/lib/baton}
      coordinators: [{id: n1, api: 127.0.0.1:7000, http: 127.0.0.1:7001, raft: 127.0.0.1:7002}]
      limits: {sessions-per-account: 999999999, locks-per-account: 999999999}
      """;

  @Test
  void oneAccountCanExceedTheDefaultLimitsAsBeforeTheyExisted() throws InvalidSettingsException {
    ClientLimits.PerAccount defaults = ClientLimits.PerAccount.DEFAULT;
    Stream<Entity> sessions =
        LongStream.rangeClosed(1, defaults.sessions())
            .mapToObj(id -> new SessionInfo(id, "agent", 0, false, Map.of(), "shop", 0));
    Stream<Entity> claims =
        LongStream.rangeClosed(1, defaults.locks())
            .mapToObj(n ->
                new LockClaimState(
                    "g", "lock-" + n, n, 1, n, 1, 0, 0, LockClaimState.Phase.HELD, "shop", null));
    ClusterState state = ClusterState.restore(Stream.concat(sessions, claims));
    FromAgent.Acquire lock = new FromAgent.Acquire("g", 1, 1, "g", 1, 1, false, 0);
    AccountQuotas raised =
        new AccountQuotas(
            ConfigLoader.load(TestSources.of(CONFIGURATION, Map.of(), Map.of(), "host"))
                .config()
                .limits()
                .perAccount());

    assertThat(new AccountQuotas(defaults).checkSession(state, "shop")).isPresent();
    assertThat(new AccountQuotas(defaults).checkAcquire(state, 2, lock, null)).isPresent();
    assertThat(raised.checkSession(state, "shop")).isEmpty();
    assertThat(raised.checkAcquire(state, 2, lock, null)).isEmpty();
  }
}
