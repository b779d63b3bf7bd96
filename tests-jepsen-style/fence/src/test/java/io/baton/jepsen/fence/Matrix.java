package io.baton.jepsen.fence;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;

/**
 * Runs all cases in each {@link Cell} of a subclass, and checks the {@link NextTransactions} after
 * each case. The cells run concurrently, and those of one database share its server. With {@code
 * -Dcell=MARIADB/MYSQL_J/HIKARI_5}, only the cells whose names contain that pattern run.
 */
@Execution(ExecutionMode.CONCURRENT)
abstract class Matrix
    implements CurrentEpochCases, TakeoverCases, LostLockCases, PoolSettingsCases {
  private static final Map<Cell, Deployment> DEPLOYMENTS = new ConcurrentHashMap<>();

  /** The cells in which a case has failed, and may have left anything on a connection. */
  private static final Set<Cell> SPOILED = ConcurrentHashMap.newKeySet();

  private static Servers servers;

  private final Cell cell;

  /** Names the cell, which the reports of Maven omit. */
  @RegisterExtension
  final TestWatcher failures =
      new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable failure) {
          SPOILED.add(cell);
          String text =
              Cases.causes(failure).map(Throwable::toString).collect(Collectors.joining(" <- "));
          String name = context.getRequiredTestMethod().getName();
          System.out.println(
              "FAILED %s %s: %s".formatted(cell, name, text.replaceAll("\\s+", " ")));
        }
      };

  Matrix(Cell cell) {
    this.cell = cell;
  }

  @BeforeAll
  static void createServers() {
    servers = new Servers();
  }

  @BeforeParameterizedClassInvocation
  static void deploy(Cell cell) throws Exception {
    DEPLOYMENTS.put(cell, new Deployment(cell, servers.get(cell.database())));
  }

  @Override
  public final Deployment members() {
    return DEPLOYMENTS.get(cell);
  }

  @BeforeEach
  final void reset() throws Exception {
    if (SPOILED.remove(cell) || !members().settings().equals(Settings.USUAL)) {
      members().replacePools(Settings.USUAL);
    }
    Sql.execute(members().observer, "DELETE FROM ledger");
  }

  @AfterEach
  final void checkNextTransactions() throws Exception {
    members().rival.rollback();
    NextTransactions.check(members());
  }

  @AfterParameterizedClassInvocation
  static void undeploy(Cell cell) throws Exception {
    Deployment deployment = DEPLOYMENTS.remove(cell);
    if (deployment != null) {
      deployment.close();
    }
  }

  @AfterAll
  static void stopServers() {
    servers.close();
  }
}
