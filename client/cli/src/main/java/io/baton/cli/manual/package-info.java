/** Generates man pages and shell completion from the CLI's help during a release. */
@NullMarked
package io.baton.cli.manual;

import org.jspecify.annotations.NullMarked;
