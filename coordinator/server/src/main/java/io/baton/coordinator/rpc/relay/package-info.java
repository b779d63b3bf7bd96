/**
 * Passes clients' calls from a follower to the leader, so that any coordinator serves any client.
 *
 * <p>A relay parses the messages that it passes on. Some requests ask for the follower's own view
 * ({@code LeaderCalls}), so forwarding bytes alone would change their meaning. Unknown fields
 * survive.
 */
@NullMarked
package io.baton.coordinator.rpc.relay;

import org.jspecify.annotations.NullMarked;
