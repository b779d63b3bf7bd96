/**
 * A small HTTP/1.1 server on a Unix socket, which knows the process behind each connection. Netty
 * parses the requests.
 */
@NullMarked
package io.baton.run.api.http;

import org.jspecify.annotations.NullMarked;
