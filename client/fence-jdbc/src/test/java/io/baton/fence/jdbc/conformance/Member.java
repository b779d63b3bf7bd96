package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.FencedWork;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/** A member's fence, of this version or of the last release. */
final class Member {
  private static final class Released {
    static final ClassLoader LOADER = new ReleaseLoader();
  }

  private final Object fence;
  private final DataSource database;

  private Member(Object fence, DataSource database) {
    this.fence = fence;
    this.database = database;
  }

  static Member current(
      DataSource database, String resource, String holder, Duration gracePeriod, Duration timeout) {
    return new Member(new Fence(database, resource, holder, gracePeriod, timeout), database);
  }

  static Member released(
      DataSource database, String resource, String holder, Duration gracePeriod) {
    try {
      return new Member(
          Released.LOADER
              .loadClass(Fence.class.getName())
              .getConstructor(DataSource.class, String.class, String.class, Duration.class)
              .newInstance(database, resource, holder, gracePeriod),
          database);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot load the fence of the last release", e);
    }
  }

  DataSource database() {
    return database;
  }

  /** Returns the fence of a member of this version. */
  Fence fence() {
    return (Fence) fence;
  }

  void createTable() throws SQLException {
    call("createTable", List.of());
  }

  void claim(long epoch) throws SQLException {
    call("claim", List.of(long.class), epoch);
  }

  void check(Connection connection, long epoch) throws SQLException {
    call("check", List.of(Connection.class, long.class), connection, epoch);
  }

  void inTransaction(long epoch, FencedWork<?, Exception> work) throws SQLException {
    call("inTransaction", List.of(long.class, FencedWork.class), epoch, work);
  }

  /** Writes one row of the ledger with {@code inTransaction}. */
  void write(long epoch) throws SQLException {
    inTransaction(epoch, connection -> Fixture.append(connection, epoch));
  }

  /** Takes a connection, and turns auto-commit off. */
  Connection begin() throws SQLException {
    Connection connection = database.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  /** Writes one row of the ledger with {@code check}, as a framework would. */
  void checkAndWrite(long epoch) throws SQLException {
    try (Connection connection = begin()) {
      check(connection, epoch);
      Fixture.append(connection, epoch);
      connection.commit();
    }
  }

  private void call(String name, List<Class<?>> types, Object... arguments) throws SQLException {
    try {
      fence.getClass().getMethod(name, types.toArray(Class<?>[]::new)).invoke(fence, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }
}
