/** Tests of the uptime checker. */
@NullMarked
package io.baton.jepsen.uptime;

import org.jspecify.annotations.NullMarked;
