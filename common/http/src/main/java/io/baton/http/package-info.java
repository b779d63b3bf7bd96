/** A small HTTP server for probes and operators that handles one request per connection. */
@NullMarked
package io.baton.http;

import org.jspecify.annotations.NullMarked;
