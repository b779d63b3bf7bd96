/** Pushes a group's active members to load balancers, so that they do not have to poll. */
@NullMarked
package io.baton.balancers;

import org.jspecify.annotations.NullMarked;
