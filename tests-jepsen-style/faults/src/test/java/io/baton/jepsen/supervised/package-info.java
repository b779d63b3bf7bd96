/** Commands that know nothing of Baton, under {@code baton run}. */
@NullMarked
package io.baton.jepsen.supervised;

import org.jspecify.annotations.NullMarked;
