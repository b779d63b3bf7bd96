package io.baton.testing;

/** The seed from which every randomized test derives its choices. */
public final class Seed {
  /** The system property that selects the seed. The Spring starter would claim a baton.* name. */
  public static final String PROPERTY = "test.seed";

  private Seed() {}

  /** Returns the seed of this run. It is 1, unless the soak or {@code --seed} chose another. */
  public static long get() {
    return Long.parseLong(System.getProperty(PROPERTY, "1"));
  }
}
