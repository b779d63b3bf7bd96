package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;

/** The fence works with pools that are configured in other ways, and keeps their settings. */
interface PoolSettingsCases extends Cases {
  @Case
  default void aPoolWithoutAutoCommitAndWithAStatementTimeout() throws Exception {
    workAndTakeOver(new Settings(false, false, Settings.Timeout.STATEMENT));
  }

  @Case
  default void aPoolWithAnotherIsolationLevelAndANetworkTimeout() throws Exception {
    workAndTakeOver(new Settings(true, true, Settings.Timeout.NETWORK));
  }

  @Case
  default void aPoolWithoutAutoCommitAndWithAnotherIsolationLevel() throws Exception {
    workAndTakeOver(new Settings(false, true, Settings.Timeout.LOCK));
  }

  @Case
  default void aPoolWithoutTimeouts() throws Exception {
    workAndTakeOver(new Settings(true, false, Settings.Timeout.NONE));
  }

  private void workAndTakeOver(Settings settings) throws Exception {
    Deployment members = members();
    members.replacePools(settings);
    members.holder.activateWithoutClaim(members.nextEpoch());

    members.holder.inTransaction(connection -> {
      long before = Sql.balance(connection, 1);
      Sql.credit(members.observer, 1);
      assertThat(Sql.balance(connection, 1) > before)
          .as("the fenced transaction sees a later commit")
          .isEqualTo(settings.readsCommitted(members.cell.database()));
      Sql.write(connection, "first");
    });
    members.holder.inCallersTransaction(
        connection -> Sql.balance(connection, 1), connection -> Sql.write(connection, "second"));
    assertFencedAfter(connection -> {});

    assertThat(members.ledger()).containsExactly("first", "second");
  }
}
