package io.baton.prove;

/** The mutants that the simulation catches. */
final class SimulationMutantsIT extends MutantCatching {
  @Override
  boolean covers(Mutant mutant) {
    return mutant.catcher().matches("(simulation|replay) .*");
  }
}
