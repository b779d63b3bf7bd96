/**
 * The program behind {@code scripts/prove}. It builds the tree, finds the test classes of a tier,
 * installs what they need, runs each in a JVM of its own, and writes a report.
 *
 * <p>Unlike with Failsafe, a class can thus have namespaces of its own, and the needs of a tier are
 * known before its first test starts.
 */
@NullMarked
package io.baton.prove;

import org.jspecify.annotations.NullMarked;
