package io.baton.prove;

import io.baton.testing.Need;
import io.baton.testing.Requires;

/** The first half of the mutants that the torture test or another test catches. */
@Requires({Need.NAMESPACES, Need.C_COMPILER, Need.SYSTEMD})
final class ProcessMutants1IT extends MutantCatching {
  ProcessMutants1IT() {
    super(/* simulated= */ false, 1);
  }
}
