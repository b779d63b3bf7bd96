/** Tests of {@code baton run --unit} under a real systemd. */
@NullMarked
package io.baton.jepsen.units;

import org.jspecify.annotations.NullMarked;
