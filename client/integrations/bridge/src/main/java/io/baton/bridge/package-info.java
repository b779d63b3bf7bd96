/**
 * Supports a rolling migration to Baton from another leader election. It is needed only for the one
 * release in which instances that use Baton run alongside instances that use the old election.
 * Start with {@link io.baton.bridge.Bridge}.
 */
@NullMarked
package io.baton.bridge;

import org.jspecify.annotations.NullMarked;
