/** Checks a bundle against this machine, installs its files, and starts its service. */
@NullMarked
package io.baton.cli.install;

import org.jspecify.annotations.NullMarked;
