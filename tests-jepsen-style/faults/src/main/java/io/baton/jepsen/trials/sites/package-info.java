/** Runs the drills of the site guide on machines that are made of Linux namespaces. */
@NullMarked
package io.baton.jepsen.trials.sites;

import org.jspecify.annotations.NullMarked;
