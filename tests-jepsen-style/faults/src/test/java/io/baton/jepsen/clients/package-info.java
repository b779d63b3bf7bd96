/** Tests of the Python, Node and Go clients of the local API, with real programs. */
@NullMarked
package io.baton.jepsen.clients;

import org.jspecify.annotations.NullMarked;
