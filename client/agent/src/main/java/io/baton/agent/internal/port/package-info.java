/** The agent's own listeners: HTTP role endpoints and requests between members. */
@NullMarked
package io.baton.agent.internal.port;

import org.jspecify.annotations.NullMarked;
