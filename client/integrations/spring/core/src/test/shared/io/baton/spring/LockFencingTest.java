package io.baton.spring;

import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The tests of fenced locks on embedded H2. */
@Tag(Tier.SLOW)
final class LockFencingTest extends LockFencingContract {
  @Override
  FencedApplications newApplications() {
    return new FencedApplications();
  }
}
