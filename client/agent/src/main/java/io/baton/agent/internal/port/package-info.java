/** The agent's own ports: the HTTP role endpoints, and promise requests between members. */
@NullMarked
package io.baton.agent.internal.port;

import org.jspecify.annotations.NullMarked;
