package io.baton.run.postgres.io;

import java.io.IOException;
import java.util.List;

/** Runs statements on one server. */
@FunctionalInterface
public interface Sql {
  List<Psql.Row> rows(String statement) throws IOException, InterruptedException;

  default void execute(String statement) throws IOException, InterruptedException {
    var _ = rows(statement);
  }
}
