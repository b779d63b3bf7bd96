/** Tests of the HTML report of a run. */
@NullMarked
package io.baton.jepsen.report;

import org.jspecify.annotations.NullMarked;
