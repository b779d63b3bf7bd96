/** Whether a member can take over, and when its start counts as successful. */
@NullMarked
package io.baton.agent.internal.protocol.takeover;

import org.jspecify.annotations.NullMarked;
