/** Leads connections to whoever is active in a group. */
@NullMarked
package io.baton.proxy;

import org.jspecify.annotations.NullMarked;
