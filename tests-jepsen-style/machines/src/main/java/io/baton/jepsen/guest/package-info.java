/** Debian guests with their own kernel, cgroups and systemd. */
@NullMarked
package io.baton.jepsen.guest;

import org.jspecify.annotations.NullMarked;
