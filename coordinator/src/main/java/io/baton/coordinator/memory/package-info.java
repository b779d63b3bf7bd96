/**
 * A coordinator without disk or peers, for tests: the decisions and the API are those that ship.
 */
@NullMarked
package io.baton.coordinator.memory;

import org.jspecify.annotations.NullMarked;
