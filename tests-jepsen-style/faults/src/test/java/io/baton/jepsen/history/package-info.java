/** Tests of how a run's history is written. */
@NullMarked
package io.baton.jepsen.history;

import org.jspecify.annotations.NullMarked;
