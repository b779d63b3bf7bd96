/**
 * Passes clients' calls from a follower to the leader, so that any coordinator serves any client.
 */
@NullMarked
package io.baton.coordinator.rpc.relay;

import org.jspecify.annotations.NullMarked;
