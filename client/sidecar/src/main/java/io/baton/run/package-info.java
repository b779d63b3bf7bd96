/**
 * The supervisor behind {@code baton run}: a group member that starts, stops and switches a command
 * which knows nothing of Baton.
 *
 * <p>The mode determines which class applies the member's role:
 *
 * <ul>
 *   <li>Cold, {@code --warm} and {@code --recipe}: {@code CommandRoleListener}, with {@code
 *       ColdMode}, {@code warm.WarmMode} or {@code recipe.RecipeMode}. The built-in recipe is
 *       {@code postgres.PostgresRecipe}.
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
