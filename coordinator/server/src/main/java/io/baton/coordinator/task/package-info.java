/** The scheduling of the adapters' background checks. */
@NullMarked
package io.baton.coordinator.task;

import org.jspecify.annotations.NullMarked;
