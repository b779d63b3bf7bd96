/** Tests of how trial results are evaluated. */
@NullMarked
package io.baton.jepsen.trials;

import org.jspecify.annotations.NullMarked;
