/**
 * The recipe contract: how {@code baton run} finds a recipe, calls its actions and parses their
 * results. A recipe is an executable that adapts one kind of replicated service to Baton.
 */
@NullMarked
package io.baton.run.recipe;

import org.jspecify.annotations.NullMarked;
