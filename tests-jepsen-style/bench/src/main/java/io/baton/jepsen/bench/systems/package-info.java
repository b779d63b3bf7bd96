/** Benchmark drivers for Baton and for the systems that it is compared with. */
@NullMarked
package io.baton.jepsen.bench.systems;

import org.jspecify.annotations.NullMarked;
