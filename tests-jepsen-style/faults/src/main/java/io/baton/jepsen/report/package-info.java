/** The model of a fault injection run's report, and its rendering as a single HTML page. */
@NullMarked
package io.baton.jepsen.report;

import org.jspecify.annotations.NullMarked;
