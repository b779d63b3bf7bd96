/** What a member costs while nothing happens, compared with the last release. */
@NullMarked
package io.baton.jepsen.idle;

import org.jspecify.annotations.NullMarked;
