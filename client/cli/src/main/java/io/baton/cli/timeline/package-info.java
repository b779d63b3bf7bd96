/** Builds and draws a timeline of a group's roles from its history. Does no I/O. */
@NullMarked
package io.baton.cli.timeline;

import org.jspecify.annotations.NullMarked;
