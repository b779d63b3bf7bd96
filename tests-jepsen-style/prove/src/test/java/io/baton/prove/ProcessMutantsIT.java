package io.baton.prove;

import io.baton.testing.Need;
import io.baton.testing.Requires;

/** The mutants that the torture test or another test catches. */
@Requires({Need.NAMESPACES, Need.C_COMPILER})
final class ProcessMutantsIT extends MutantCatching {
  @Override
  boolean covers(Mutant mutant) {
    return !mutant.catcher().matches("(simulation|replay) .*");
  }
}
