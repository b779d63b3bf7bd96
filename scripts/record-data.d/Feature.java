/** A use of the agent that not every release supports. {@link Members} loads it by name. */
interface Feature {
  /** Starts the feature's members. */
  void join(Members members) throws Exception;

  /** Changes the stored state, differently for each step. */
  void step(int number) throws Exception;
}
