/**
 * The program behind {@code scripts/prove}. It builds the tree, finds the test classes of a tier,
 * installs what they need, runs each in a JVM of its own, and writes a report.
 */
@NullMarked
package io.baton.prove;

import org.jspecify.annotations.NullMarked;
