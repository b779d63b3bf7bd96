package io.baton.proxy;

import java.net.InetSocketAddress;

/**
 * Whoever is active.
 *
 * @param epoch since when; the same address under another epoch is another process, or was away
 */
record ActiveBackend(InetSocketAddress address, long epoch) {}
