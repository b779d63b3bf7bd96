/** Opens the data that each release has stored. See the README in {@code resources/recorded}. */
@NullMarked
package io.baton.coordinator.recorded;

import org.jspecify.annotations.NullMarked;
