package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AccessCommand.ChangeToken;
import io.baton.coordinator.state.command.AccessCommand.ExpireTokens;
import io.baton.coordinator.state.command.AccessCommand.GrantAccess;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.Account.OldToken;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the decisions about an account's current and old tokens. */
final class TokensTest {
  private final StateFixture fixture = StateFixture.withGroup();

  TokensTest() {
    grant("web", "first");
    fixture.setNextMillis(100_000);
    fixture.accept(new ChangeToken("web", "second", 50_000));
  }

  @Test
  void anOldTokenEndsOnlyInARoundAtOrAfterItsTime() {
    assertThat(fixture.types()).containsExactly(HistoryEvent.Type.TOKEN_ISSUED);
    fixture.setNextMillis(149_000);
    fixture.accept(new ExpireTokens("web"));
    assertThat(web().acceptsToken("first")).isTrue();

    fixture.accept(new ExpireTokens("web"));

    assertThat(fixture.types()).containsExactly(HistoryEvent.Type.OLD_TOKENS_CHANGED);
    assertThat(web().acceptsToken("first")).isFalse();
    assertThat(web().acceptsToken("second")).isTrue();
  }

  @Test
  void anotherRenewalShortensOldTokensButNeverExtendsThem() {
    fixture.accept(new ChangeToken("web", "third", 90_000));
    assertThat(web().oldTokens())
        .containsExactly(new OldToken("first", 150_000), new OldToken("second", 191_000));

    fixture.accept(new ChangeToken("web", "", 60_000));
    assertThat(web().oldTokens())
        .containsExactly(new OldToken("first", 150_000), new OldToken("second", 162_000));
  }

  @Test
  void aGrantKeepsOldTokensUnlessItBringsANewToken() {
    grant("web", "");
    assertThat(web().acceptsToken("first")).isTrue();

    grant("web", "third");
    assertThat(web().oldTokens()).isEmpty();
  }

  @Test
  void aValidTokenCannotBeIssuedAgain() {
    grant("mail", "");

    fixture.assertRejected(
        Outcome.Code.ALREADY_EXISTS, "token.token_hash", new ChangeToken("mail", "first", 0));
    fixture.assertRejected(
        Outcome.Code.ALREADY_EXISTS, "grant.token_hash", new GrantAccess(account("mail", "first")));
    fixture.assertRejected(
        Outcome.Code.NOT_FOUND, "token.name", new ChangeToken("other", "new", 0));
  }

  @Test
  void theNumberOfOldTokensIsLimited() {
    for (int i = 1; i < 16; i++) {
      fixture.accept(new ChangeToken("web", "token-" + i, 50_000));
    }

    fixture.assertRejected(Outcome.Code.LIMIT, "", new ChangeToken("web", "more", 50_000));
    fixture.accept(new ChangeToken("web", "more", 0));
    assertThat(web().oldTokens()).isEmpty();
  }

  @Test
  void aRestoreKeepsOldTokensWithTheirTimes() {
    assertThat(StateRestorer.seed(fixture.state(), 120_000, 0).access())
        .isEqualTo(fixture.state().access());
  }

  private void grant(String name, String hash) {
    fixture.accept(new GrantAccess(account(name, hash)));
  }

  private static Account account(String name, String hash) {
    return new Account(name, Account.Role.AGENT, List.of("orders"), "*", hash);
  }

  private Account web() {
    return fixture.state().access().of("web").orElseThrow();
  }
}
