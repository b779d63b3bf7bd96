package io.baton.bridge;

import java.io.IOException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

/** Old instances hold a {@link LeaderLatch}. */
public final class CuratorElection implements OldElection {
  private final CuratorFramework client;
  private final String path;
  private final String id;

  /**
   * The latch at that path.
   *
   * @param client started; it stays the caller's
   */
  public CuratorElection(CuratorFramework client, String path, String id) {
    this.client = client;
    this.path = path;
    this.id = id;
  }

  @Override
  public Candidacy enter() throws Exception {
    LeaderLatch latch = new LeaderLatch(client, path, id);
    latch.start();
    return new Candidacy() {
      @Override
      public boolean leads() {
        return latch.hasLeadership();
      }

      @Override
      public void withdraw() throws IOException {
        latch.close();
      }
    };
  }
}
