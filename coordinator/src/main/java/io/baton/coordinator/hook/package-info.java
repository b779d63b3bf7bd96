/** The operator's own command or HTTP call, made after each failover. */
@NullMarked
package io.baton.coordinator.hook;

import org.jspecify.annotations.NullMarked;
