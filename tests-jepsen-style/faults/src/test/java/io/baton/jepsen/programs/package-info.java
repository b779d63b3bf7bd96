/**
 * Black-box tests of {@code baton run} with real programs, against the distribution that {@code
 * baton.home} names. {@code scripts/real-programs} runs them in namespaces of their own; {@code mvn
 * verify} only compiles them.
 */
@NullMarked
package io.baton.jepsen.programs;

import org.jspecify.annotations.NullMarked;
