/** Code shared by the agent's gRPC clients: protobuf conversion and status formatting. */
@NullMarked
package io.baton.agent.internal.grpc;

import org.jspecify.annotations.NullMarked;
