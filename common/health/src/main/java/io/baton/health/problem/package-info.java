/**
 * The one list of problems. {@link io.baton.health.problem.Problems} derives it from the facts that
 * coordinators and members publish. The CLI, the status page and the metrics only display it.
 */
@NullMarked
package io.baton.health.problem;

import org.jspecify.annotations.NullMarked;
