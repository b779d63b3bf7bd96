@NullMarked
package io.baton.coordinator.task;

import org.jspecify.annotations.NullMarked;
