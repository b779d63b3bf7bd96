package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import org.junit.jupiter.api.Test;

/** Cases for databases on which several fenced transactions can be open at once, unlike H2. */
interface SharedLockCases extends Cases {
  @Test
  default void transactionsOfOneEpochAreOpenAtTheSameTime() throws Exception {
    Member active = db().member("a");
    Connection first = db().openTransaction(active, 17);

    active.write(17);
    first.commit();

    assertThat(db().rows(17)).isEqualTo(2);
  }

  @Test
  default void aLateCheckDoesNotDelayOtherTransactionsIfThePoolHasRoom() throws Exception {
    Member active = db().member("a");
    try (Connection one = active.begin();
        Connection two = active.begin()) {
      assertThat(one).as("two idle connections").isNotSameAs(two);
    }
    Connection outer = db().closeLater(active.begin());
    Fixture.append(outer, 17);
    active.check(outer, 17);

    active.write(17);

    outer.commit();
    assertThat(db().rows(17)).isEqualTo(2);
  }
}
