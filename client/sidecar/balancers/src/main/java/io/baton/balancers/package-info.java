/** Tells load balancers who is active, so that they need not ask. */
@NullMarked
package io.baton.balancers;

import org.jspecify.annotations.NullMarked;
