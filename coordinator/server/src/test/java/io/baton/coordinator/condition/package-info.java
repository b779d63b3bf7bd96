@NullMarked
package io.baton.coordinator.condition;

import org.jspecify.annotations.NullMarked;
