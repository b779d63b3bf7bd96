/** Measures how quickly changes of membership reach subscribers, and at what cost. */
@NullMarked
package io.baton.jepsen.bench.membership;

import org.jspecify.annotations.NullMarked;
