/** Replays sessions that were recorded with older versions against the current version. */
@NullMarked
package io.baton.jepsen.recorded;

import org.jspecify.annotations.NullMarked;
