package io.baton.jepsen.fence;

import java.sql.SQLException;
import javax.sql.DataSource;

/** The way in which an application uses the fence. */
enum Api {
  PLAIN,
  SPRING;

  static final String GROUP = "billing";

  Member start(String name, DataSource pool) throws SQLException {
    return this == PLAIN ? new PlainMember(name, pool) : new SpringMember(name, pool);
  }
}
