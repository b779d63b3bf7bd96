/** Replacements for parts of Ratis that wake threads too often or too late. */
@NullMarked
package io.baton.coordinator.raft.tuning;

import org.jspecify.annotations.NullMarked;
