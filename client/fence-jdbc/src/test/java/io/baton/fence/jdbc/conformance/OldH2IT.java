package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.MavenJars;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cases for what release 0.2.0 did on H2 2.1, which has no SKIP LOCKED. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.H2_2_1)
final class OldH2IT extends ServerSuite
    implements EpochCases, LostClaimCases, DueTimeCases, ManualSqlCases, SetupCases {
  private Driver driver;

  @Override
  Server startServer() throws Exception {
    URL jar = MavenJars.H2_2_1.directory().resolve("h2-2.1.214.jar").toUri().toURL();
    ClassLoader loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
    Driver old = (Driver) loader.loadClass("org.h2.Driver").getConstructor().newInstance();
    // DriverManager ignores a driver whose class its caller cannot see.
    InvocationHandler forward = (self, method, arguments) -> method.invoke(old, arguments);
    driver =
        (Driver)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Driver.class}, forward);
    org.h2.Driver.unload();
    DriverManager.registerDriver(driver);
    return H2Server.embedded();
  }

  @Test
  void theOldVersionIsInUse() throws SQLException {
    assertThat(db().query("SELECT H2VERSION()")).startsWith("2.1.");
  }

  @AfterAll
  void restoreDriver() throws SQLException {
    DriverManager.deregisterDriver(driver);
    org.h2.Driver.load();
  }
}
