/**
 * Test support for services that embed the agent. {@link io.baton.testkit.TestCluster} runs a
 * coordinator in the test's JVM, and {@link io.baton.testkit.FakeAgent} needs no cluster at all.
 */
@NullMarked
package io.baton.testkit;

import org.jspecify.annotations.NullMarked;
