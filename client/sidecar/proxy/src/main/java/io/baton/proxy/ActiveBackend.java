package io.baton.proxy;

import java.net.InetSocketAddress;

/**
 * The active member, as a target for connections.
 *
 * @param epoch the epoch of the member's lease. The same address with a different epoch is a
 *     different process, or one that was inactive in between.
 */
record ActiveBackend(InetSocketAddress address, long epoch) {}
