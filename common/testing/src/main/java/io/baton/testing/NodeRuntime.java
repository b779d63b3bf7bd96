package io.baton.testing;

import java.nio.file.Path;
import java.util.List;

/**
 * Node.js in a version that the Node client supports, with npm. Debian's is too old, so a machine
 * without a newer one gets conda-forge's, which comes first on {@link Programs#searchPath}.
 */
final class NodeRuntime implements Prerequisite {
  private static final int VERSION = 26;

  @Override
  public boolean isMet() {
    return Programs.find("npm").isPresent()
        && Programs.find("node").filter(node -> majorVersion(node) >= VERSION).isPresent();
  }

  private static int majorVersion(Path node) {
    String version = Programs.run(Checkout.root(), List.of(node.toString(), "--version"));
    return Integer.parseInt(version.replaceFirst("(?s).*?v(\\d+)\\..*", "$1"));
  }

  @Override
  public void install() {
    Prerequisite.installFromConda(Programs.environments().resolve("node"), "nodejs=" + VERSION);
  }
}
