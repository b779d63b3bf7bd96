/** What a coordinator writes to standard error: how much, and in which form. */
@NullMarked
package io.baton.coordinator.logs;

import org.jspecify.annotations.NullMarked;
