/** The decisions of the PostgreSQL recipe. Nothing here has I/O, a clock or threads. */
@NullMarked
package io.baton.run.postgres.decision;

import org.jspecify.annotations.NullMarked;
