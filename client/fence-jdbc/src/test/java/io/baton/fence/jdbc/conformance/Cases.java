package io.baton.fence.jdbc.conformance;

/** A group of conformance cases. */
interface Cases {
  /** The current test's fixture. */
  Fixture db();
}
