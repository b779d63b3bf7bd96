/**
 * The guarantees of {@code docs/concepts/guarantees.md}, with their limits and exceptions, as pure
 * functions. The exhaustive search, the simulation and the torture test each observe the work in
 * their own way, and pass what they have seen to these checks.
 *
 * <p>A check uses no code of the product, and does not say which member must be chosen. Only the
 * scenario transcripts pin that.
 */
@NullMarked
package io.baton.testing.checks;

import org.jspecify.annotations.NullMarked;
