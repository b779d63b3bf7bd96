/** Runs the drills for the loss of a site. */
@NullMarked
package io.baton.jepsen.sites;

import org.jspecify.annotations.NullMarked;
