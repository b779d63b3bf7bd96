/**
 * Injects network faults between processes, with network namespaces or with proxies on the loopback
 * interface.
 */
@NullMarked
package io.baton.jepsen.net;

import org.jspecify.annotations.NullMarked;
