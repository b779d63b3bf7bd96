package io.baton.bridge;

import java.io.IOException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

/** An {@link OldElection} for services whose old instances use Curator's {@link LeaderLatch}. */
public final class CuratorElection implements OldElection {
  private final CuratorFramework client;
  private final String path;
  private final String id;

  /**
   * Creates an election on a latch path.
   *
   * @param client a started client; the caller remains responsible for closing it
   * @param path the ZooKeeper path of the old instances' latch
   * @param id the participant id of this instance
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
