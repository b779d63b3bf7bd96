/** Background load for trials. */
@NullMarked
package io.baton.jepsen.trials.load;

import org.jspecify.annotations.NullMarked;
