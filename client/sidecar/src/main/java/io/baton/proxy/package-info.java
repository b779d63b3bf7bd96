/** A TCP proxy that routes connections to a group's active or passive members. */
@NullMarked
package io.baton.proxy;

import org.jspecify.annotations.NullMarked;
