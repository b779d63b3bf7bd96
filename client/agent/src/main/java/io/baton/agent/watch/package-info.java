/**
 * Discovers a group's active members and their addresses, for processes that are not members, such
 * as routers, sidecars and clients. Start with {@link io.baton.agent.watch.GroupWatch}.
 */
@NullMarked
package io.baton.agent.watch;

import org.jspecify.annotations.NullMarked;
