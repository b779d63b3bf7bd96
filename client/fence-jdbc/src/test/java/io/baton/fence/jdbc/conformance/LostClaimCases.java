package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The row goes back, as after a restore or the promotion of a lagging standby. */
interface LostClaimCases extends Cases {
  String GO_BACK = "UPDATE baton_fence SET epoch = 5, holder = 'a'";
  String DELETE = "DELETE FROM baton_fence";

  @ParameterizedTest
  @ValueSource(strings = {GO_BACK, DELETE})
  default void theActiveRestoresItsClaimOnAFullPool(String loss) throws Exception {
    Member former = db().member("a");
    former.claim(5);
    Member active = db().member(db().pool(1), "b");
    active.claim(7);

    Fixture.execute(db().owner, loss);
    active.checkAndWrite(7);
    Fixture.execute(db().owner, loss);
    active.write(7);
    Fixture.execute(db().owner, loss);
    active.claim(7);

    assertThatThrownBy(() -> former.write(5)).isInstanceOf(FencedException.class);
    assertThat(db().rows(7)).isEqualTo(2);
  }

  @Test
  default void theActiveTerminatesAFormerEpochThatGotInFirst() throws Exception {
    Member active = db().member("b");
    active.claim(7);
    Fixture.execute(db().owner, GO_BACK);
    Connection former = db().openTransaction(db().member("a"), 5);

    active.write(7);

    assertThatThrownBy(former::commit).isInstanceOf(SQLException.class);
  }

  @Test
  default void anEpochThatWasRefusedOnceStaysRefused() throws Exception {
    Member former = db().member("a");
    db().member("b").claim(7);
    assertThatThrownBy(() -> former.write(5)).isInstanceOf(FencedException.class);

    Fixture.execute(db().owner, GO_BACK);

    assertThatThrownBy(() -> former.write(5)).isInstanceOf(FencedException.class);
    former.write(6);
    assertThat(db().rows(5)).isZero();
  }
}
