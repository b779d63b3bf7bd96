/** The accounts and administrative statements that the suite needs on each kind of database. */
@NullMarked
package io.baton.fence.jdbc.servers;

import org.jspecify.annotations.NullMarked;
