package io.baton.spring;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the fencing tests on PostgreSQL. */
@Tag(Tier.SOAK)
@Requires(Need.POSTGRES)
@ExtendWith(Servers.class)
final class PostgresFencingTest {
  @Nested
  @Tag(Area.FRAMEWORKS)
  final class Jdbc extends JdbcFencingContract {
    @Override
    FencedApplications newApplications() {
      return new FencedApplications(Servers.postgres().url());
    }
  }

  @Nested
  @Tag(Area.FRAMEWORKS)
  final class Locks extends LockFencingContract {
    @Override
    FencedApplications newApplications() {
      return new FencedApplications(Servers.postgres().url());
    }
  }

  @Nested
  final class Jpa extends JpaFencingTest {
    @Override
    FencedApplications newApplications() {
      return new FencedApplications(Servers.postgres().url());
    }
  }

  @Nested
  @Tag(Area.JOBS)
  final class RunOnce extends RunOnceFencingTest {
    @Override
    FencedApplications newApplications() {
      return new FencedApplications(Servers.postgres().url());
    }
  }
}
