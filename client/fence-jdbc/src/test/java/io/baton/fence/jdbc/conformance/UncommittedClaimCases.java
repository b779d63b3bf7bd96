package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import org.junit.jupiter.api.Test;

/** A claim that is part of an open transaction, as others on the same server see it. */
interface UncommittedClaimCases extends Cases {
  @Test
  default void anUncommittedClaimIsTerminatedOnlyByAHigherEpoch() throws Exception {
    db().member("a").claim(5);
    Member pending = db().member(db().pool(1), "b");
    Connection open = db().closeLater(pending.begin());
    Fixture.append(open, 17);
    pending.check(open, 17);

    assertThatThrownBy(() -> db().member("c").claim(9)).isInstanceOf(FencedException.class);
    assertThatThrownBy(() -> db().hastyMember(db().pool(1), "b").claim(17))
        .isInstanceOf(SQLTimeoutException.class)
        .hasMessageContaining("(epoch 17, ");
    Fixture.append(open, 17);

    db().member("d").claim(23);
    assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
  }
}
