/** What a fault test starts from: a {@link Testbed}, and the JUnit extension that injects it. */
@NullMarked
package io.baton.jepsen.testbed;

import org.jspecify.annotations.NullMarked;
