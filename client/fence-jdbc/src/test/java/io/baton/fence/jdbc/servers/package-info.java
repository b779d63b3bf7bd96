/** Database servers for tests, each on a loopback port and in a temporary directory. */
@NullMarked
package io.baton.fence.jdbc.servers;

import org.jspecify.annotations.NullMarked;
