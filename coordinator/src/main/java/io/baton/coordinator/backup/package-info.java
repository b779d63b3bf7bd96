/**
 * The way back: backup files, restores, and what is left on the last disk. Stands above the
 * adapters.
 */
@NullMarked
package io.baton.coordinator.backup;

import org.jspecify.annotations.NullMarked;
