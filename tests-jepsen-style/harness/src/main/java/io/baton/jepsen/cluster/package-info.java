/**
 * Starts and controls the real processes that tests use: coordinators, agents and a fenced
 * resource.
 */
@NullMarked
package io.baton.jepsen.cluster;

import org.jspecify.annotations.NullMarked;
