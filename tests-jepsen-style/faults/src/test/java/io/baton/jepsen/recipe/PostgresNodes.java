package io.baton.jepsen.recipe;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import java.util.List;

/** Creates the PostgreSQL nodes of a test, side by side on one machine that has the recipes. */
final class PostgresNodes {
  private final Machine machine;

  PostgresNodes(Testbed testbed) {
    machine = testbed.machine("databases");
    machine.run(List.of("ln", "-s", OrdinaryUser.distribution().resolve("recipes").toString()));
    machine.run("chown -hR nobody .");
  }

  PostgresNode empty(String member) {
    return new PostgresNode(member, machine);
  }

  /** Returns a primary that has the empty table {@code t}. */
  PostgresNode primary(String member) throws Exception {
    PostgresNode node = empty(member).initdb().start().promote();
    node.sql("CREATE TABLE t (n int); CHECKPOINT");
    return node;
  }

  PostgresNode replica(String member, PostgresNode primary) throws Exception {
    PostgresNode node = empty(member);
    node.run("check");
    node.follow(primary);
    return node;
  }
}
