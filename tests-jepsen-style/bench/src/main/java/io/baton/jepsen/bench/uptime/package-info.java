/** Measures for how long faults of the servers stop a healthy holder. */
@NullMarked
package io.baton.jepsen.bench.uptime;

import org.jspecify.annotations.NullMarked;
