/** Fences database transactions with a row in the database that they write to. */
@NullMarked
package io.baton.fence.jdbc;

import org.jspecify.annotations.NullMarked;
