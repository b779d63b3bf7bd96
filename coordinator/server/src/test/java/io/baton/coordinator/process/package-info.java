@NullMarked
package io.baton.coordinator.process;

import org.jspecify.annotations.NullMarked;
