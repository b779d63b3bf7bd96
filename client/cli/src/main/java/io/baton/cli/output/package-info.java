/** Output formats and terminal handling. */
@NullMarked
package io.baton.cli.output;

import org.jspecify.annotations.NullMarked;
