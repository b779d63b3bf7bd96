/**
 * The Baton agent, a library that a service embeds to join groups and hold leases and locks.
 *
 * <p>This descriptor refers to relocated classes, so it is not compiled with the other sources. The
 * build adds it to the shaded jar.
 */
module io.baton.agent {
  requires static transitive org.jspecify;
  requires org.slf4j;
  requires java.logging;
  requires jdk.unsupported;
  requires static java.management;
  requires static java.naming;
  requires static java.sql;
  requires static jdk.jfr;
  requires static micrometer.core;
  requires static micrometer.registry.prometheus;

  exports io.baton.agent;
  exports io.baton.agent.health;
  exports io.baton.agent.job;
  exports io.baton.agent.lock;
  exports io.baton.agent.metrics;
  exports io.baton.agent.replication;
  exports io.baton.agent.runtime;
  exports io.baton.agent.watch;

  uses io.baton.agent.shaded.io.grpc.LoadBalancerProvider;
  uses io.baton.agent.shaded.io.grpc.ManagedChannelProvider;
  uses io.baton.agent.shaded.io.grpc.NameResolverProvider;
  uses io.baton.agent.shaded.io.grpc.ServerProvider;

  provides io.baton.agent.shaded.io.grpc.LoadBalancerProvider with
      io.baton.agent.shaded.io.grpc.internal.PickFirstLoadBalancerProvider;
  provides io.baton.agent.shaded.io.grpc.ManagedChannelProvider with
      io.baton.agent.shaded.io.grpc.netty.NettyChannelProvider;
  provides io.baton.agent.shaded.io.grpc.NameResolverProvider with
      io.baton.agent.shaded.io.grpc.internal.DnsNameResolverProvider;
  provides io.baton.agent.shaded.io.grpc.ServerProvider with
      io.baton.agent.shaded.io.grpc.netty.NettyServerProvider;
}
