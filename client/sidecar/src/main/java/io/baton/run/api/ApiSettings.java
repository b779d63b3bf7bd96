package io.baton.run.api;

import io.baton.agent.watch.GroupWatchBuilder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the local API.
 *
 * @param socket the socket's path, or null to choose one
 * @param roleOptional whether an active member is fine although nothing asks for the role
 * @param watch opens the watch from which the status lists the group's members
 */
public record ApiSettings(@Nullable Path socket, boolean roleOptional, GroupWatchBuilder watch) {}
