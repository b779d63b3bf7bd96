package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.FenceSchema.execute;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the statements that the fencing guide gives to programs without a client library. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires(Need.POSTGRES)
@WithTestbed
final class PlainSqlFenceIT {
  @Test
  void aHolderThatFallsSilentInATransactionDoesNotBlockItsSuccessor(Testbed testbed)
      throws Exception {
    String guide = Files.readString(Checkout.root().resolve("docs/guides/fencing.md"));
    String section = guide.substring(guide.indexOf("## Plain SQL"));
    String[] blocks = section.split("```(sql)?", -1)[1].split("\n\n", -1);
    String claim = blocks[0];
    String check = blocks[1];
    Postgres server = testbed.closeAfterwards(Postgres.start(testbed.machine("db"), "fsync=off"));
    FenceSchema schema = FenceSchema.create(server, server.address());
    schema.javaFence(1).createTable();

    try (Connection holder = schema.begin();
        Connection successor = schema.begin()) {
      execute(holder, bind(claim, 1));
      holder.commit();
      execute(holder, bind(check, 1) + FenceSchema.insert(1));

      execute(successor, "SET LOCAL lock_timeout = '20s';" + bind(claim, 2));
      successor.commit();

      assertThatThrownBy(holder::commit).isInstanceOf(SQLException.class);
    }
  }

  private static String bind(String statements, long epoch) {
    return statements.replace(":epoch", "" + epoch).replace(":member", "'m" + epoch + "'");
  }
}
