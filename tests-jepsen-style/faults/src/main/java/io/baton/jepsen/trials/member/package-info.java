/** Trials of failovers and planned handovers between members. */
@NullMarked
package io.baton.jepsen.trials.member;

import org.jspecify.annotations.NullMarked;
