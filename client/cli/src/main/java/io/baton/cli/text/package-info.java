/** Formats human-readable output, such as tables and the status screen. Does no I/O. */
@NullMarked
package io.baton.cli.text;

import org.jspecify.annotations.NullMarked;
