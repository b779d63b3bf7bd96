/**
 * The experiments of {@code scripts/trials}. Each injects one kind of fault into real processes,
 * measures the recovery, and checks the guarantees.
 */
@NullMarked
package io.baton.jepsen.trials;

import org.jspecify.annotations.NullMarked;
