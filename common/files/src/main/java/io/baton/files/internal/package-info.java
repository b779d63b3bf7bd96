/**
 * The table and the parser of group settings, and the durations that follow from them. The agent,
 * the CLI and the coordinator share them. Not a public API.
 */
@NullMarked
package io.baton.files.internal;

import org.jspecify.annotations.NullMarked;
