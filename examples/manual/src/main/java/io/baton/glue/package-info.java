/** Compares the code that each library needs to run a scheduled job on only one instance. */
@NullMarked
package io.baton.glue;

import org.jspecify.annotations.NullMarked;
