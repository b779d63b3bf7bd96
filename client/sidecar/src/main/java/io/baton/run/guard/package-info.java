/**
 * The guard: a small second process that starts the command and its hooks, and kills them at the
 * lease's deadline even if the supervisor is dead or frozen.
 *
 * <pre>
 * supervisor ── guard ── command, hooks, checks, and whatever they leave behind
 * </pre>
 *
 * <p>Both are subreapers. The command's orphans therefore stay below the guard, and fall to the
 * supervisor if the guard dies. The kernel kills their process groups at that moment, in case the
 * supervisor is dead too. {@link io.baton.run.guard.GuardClient} is the supervisor's side; {@link
 * io.baton.run.guard.GuardMain} is the guard's.
 */
@NullMarked
package io.baton.run.guard;

import org.jspecify.annotations.NullMarked;
