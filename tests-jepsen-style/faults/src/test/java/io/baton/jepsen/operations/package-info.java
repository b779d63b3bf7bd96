/** The tools of an operator: the CLI, diagnostics, monitoring, the status page and the demos. */
@NullMarked
package io.baton.jepsen.operations;

import org.jspecify.annotations.NullMarked;
