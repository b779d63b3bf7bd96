/**
 * Injects single faults into groups of embedded agents, and checks the outcomes and their times.
 */
@NullMarked
package io.baton.jepsen.members;

import org.jspecify.annotations.NullMarked;
