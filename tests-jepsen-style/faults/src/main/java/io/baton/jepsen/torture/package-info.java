/** The torture test, which runs all workloads under all nemeses and reports the results. */
@NullMarked
package io.baton.jepsen.torture;

import org.jspecify.annotations.NullMarked;
