/** Keeps leases and locks while the coordinators are running, but cannot commit a renewal. */
@NullMarked
package io.baton.agent.internal.protocol.extension;

import org.jspecify.annotations.NullMarked;
