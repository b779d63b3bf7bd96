/**
 * The supervisor behind {@code baton run}: a group member that starts, stops and switches a command
 * which knows nothing of Baton.
 */
@NullMarked
package io.baton.run;

import org.jspecify.annotations.NullMarked;
