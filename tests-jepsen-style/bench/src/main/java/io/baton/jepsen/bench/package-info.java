/** Benchmarks that compare Baton with etcd and ZooKeeper on the local machine. */
@NullMarked
package io.baton.jepsen.bench;

import org.jspecify.annotations.NullMarked;
