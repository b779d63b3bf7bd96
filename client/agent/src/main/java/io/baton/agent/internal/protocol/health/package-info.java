/** What a member knows about its own health, and reports. */
@NullMarked
package io.baton.agent.internal.protocol.health;

import org.jspecify.annotations.NullMarked;
