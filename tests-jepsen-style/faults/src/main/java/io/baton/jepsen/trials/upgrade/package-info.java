/** Rolling upgrades from released versions. */
@NullMarked
package io.baton.jepsen.trials.upgrade;

import org.jspecify.annotations.NullMarked;
