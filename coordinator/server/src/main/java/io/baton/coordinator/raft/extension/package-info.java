/** Connects the votes on lease extensions to Ratis, and to the other coordinators. */
@NullMarked
package io.baton.coordinator.raft.extension;

import org.jspecify.annotations.NullMarked;
