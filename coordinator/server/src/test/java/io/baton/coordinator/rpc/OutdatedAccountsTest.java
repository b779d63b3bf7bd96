package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.Account;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests requests that arrive just before the coordinator applies the start of access control. */
@Tag(Tier.SLOW)
final class OutdatedAccountsTest extends SecuredApiFixture {
  OutdatedAccountsTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  @BeforeEach
  void enableAccessControlAheadOfTheNextRequest() {
    grant("team", Account.Role.VIEWER, List.of("mail"), "");
    apply(new AccessCommand.EnforceAccess(false));
    CompletableFuture<Void> started = new CompletableFuture<>();
    core.execute(() -> {
      started.complete(null);
      await().forever().until(() -> !coreTasks.isEmpty());
      var _ = api.apply(CommandRequest.of(new AccessCommand.EnforceAccess(true)));
    });
    started.join();
  }

  @Test
  void aCallerWithoutARoleChangesNothing() throws Exception {
    var nobody = admin(issue("nobody", tomorrow));

    assertRejected("PERMISSION_DENIED", "has no role", () -> nobody.createGroup(create("early")));

    assertThat(CompletableFuture.supplyAsync(() -> api.state.group("early"), core).join()).isNull();
  }

  @Test
  void aCallerThatIsLimitedToGroupsSeesNoOthers() throws Exception {
    var team = admin(issue("team", tomorrow));

    assertThatThrownBy(() -> team.listGroups(LIST)).hasMessageStartingWith("UNAVAILABLE");

    assertThat(team.listGroups(LIST).getGroupsList()).isEmpty();
  }
}
