/**
 * A small HTTP/1.1 server on a Unix socket, which knows the process behind each connection. Netty
 * parses the requests.
 *
 * <p>It does not use Netty's transport, as {@code io.baton.http} does, for these reasons:
 *
 * <ul>
 *   <li>Only the native transport reports the peer's PID. It is shipped for x86-64 and aarch64
 *       alone, and must be unpacked to a directory that is writable and not {@code noexec}.
 *   <li>A silent holder is killed only if the server has read all its input, so the server must
 *       know up to when it has done so; see {@link
 *       io.baton.run.api.http.SocketServer#heardUntilNanos}.
 * </ul>
 */
@NullMarked
package io.baton.run.api.http;

import org.jspecify.annotations.NullMarked;
