/**
 * The supervisor behind {@code baton run}: a group member that starts, stops and switches a command
 * which knows nothing of Baton.
 *
 * <p>{@code core.SupervisorCore} decides, and {@code core.StopSequence} has every stop. They act on
 * a {@code Workload}, which the mode determines:
 *
 * <ul>
 *   <li>Cold: {@code ColdMode}. {@code --warm}: {@code warm.WarmMode}.
 *   <li>{@code --recipe}: {@code recipe.RecipeMode}. The built-in recipe is {@code
 *       postgres.PostgresRecipe}.
 *   <li>{@code --api}: {@code api.ApiCommand}, which lends the agent's grants to the command's
 *       processes.
 *   <li>{@code --unit}: {@code unit.UnitWorkload}.
 *   <li>{@code --ip}: {@code AddressRoleListener} with {@code address.AddressKeeper}.
 * </ul>
 *
 * <p>{@code baton once} and {@code baton lock} use {@code job.CommandMember} instead of the
 * supervisor. The guard process starts in {@code guard.GuardMain}, and {@code os} contains the
 * Linux system calls.
 */
@NullMarked
package io.baton.run;

import org.jspecify.annotations.NullMarked;
