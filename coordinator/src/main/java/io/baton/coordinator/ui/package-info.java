/**
 * The status page: its files, the stream that keeps it live, and its way to the API. It is a client
 * of the API in the coordinator's own process, and sees nothing that the command could not.
 */
@NullMarked
package io.baton.coordinator.ui;

import org.jspecify.annotations.NullMarked;
