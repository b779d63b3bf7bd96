/** Measures for how long faults of the servers stop a healthy holder, and a hang stops all work. */
@NullMarked
package io.baton.jepsen.bench.uptime;

import org.jspecify.annotations.NullMarked;
