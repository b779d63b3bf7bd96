/** Plans and reports the moves of {@code baton rebalance}, without clock, I/O or randomness. */
@NullMarked
package io.baton.cli.rebalance;

import org.jspecify.annotations.NullMarked;
