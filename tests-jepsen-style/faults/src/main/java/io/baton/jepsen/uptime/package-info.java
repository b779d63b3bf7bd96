/** Checks that healthy holders keep their roles, given the faults that were injected. */
@NullMarked
package io.baton.jepsen.uptime;

import org.jspecify.annotations.NullMarked;
