/**
 * For the tests of a service that embeds the agent: a cluster in the JVM, and fakes that need none.
 */
@NullMarked
package io.baton.testkit;

import org.jspecify.annotations.NullMarked;
