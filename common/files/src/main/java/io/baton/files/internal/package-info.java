/**
 * The table and the parser of group settings, which the agent, the CLI and the coordinator share.
 * Not a public API.
 */
@NullMarked
package io.baton.files.internal;

import org.jspecify.annotations.NullMarked;
