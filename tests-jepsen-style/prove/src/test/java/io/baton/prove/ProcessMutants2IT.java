package io.baton.prove;

import io.baton.testing.Need;
import io.baton.testing.Requires;

/** The second half of the mutants that the torture test or another test catches. */
@Requires({Need.NAMESPACES, Need.C_COMPILER, Need.SYSTEMD})
final class ProcessMutants2IT extends MutantCatching {
  ProcessMutants2IT() {
    super(/* simulated= */ false, 2);
  }
}
