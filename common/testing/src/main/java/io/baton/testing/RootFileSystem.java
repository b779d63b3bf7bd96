package io.baton.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A fresh Debian with systemd. {@link Need#DEBOOTSTRAP} creates it in the cache, from this
 * machine's Debian release and apt mirror.
 */
public enum RootFileSystem implements Prerequisite {
  /** Without Java. */
  BARE(
      """
      suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
      apt-get -q update
      mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' "Codename: $suite" | sed -n 1p)
      debootstrap --variant=minbase --include=systemd,umoci,man-db,bash-completion \\
        "$suite" "$1" "${mirror:?apt has no mirror for Debian $suite}"
      """),

  /** With the packages that Baton's package depends on, because a test cannot download them. */
  JAVA(
      """
      cp -a "${1%/*}/bare" "$1"
      mount -t proc proc "$1/proc"
      DEBIAN_FRONTEND=noninteractive chroot "$1" apt-get -qy --no-install-recommends satisfy \\
        "$(sed -n 's/^Depends: //p' deploy/debian/control)"
      """);

  private final String creation;

  RootFileSystem(String creation) {
    this.creation = creation;
  }

  /** Returns the root directory, which tests must not change. */
  public Path directory() {
    return Checkout.cache().resolve("debian").resolve(name().toLowerCase(Locale.ROOT));
  }

  @Override
  public boolean isMet() {
    return Files.exists(Path.of(directory() + ".created"));
  }

  @Override
  public void install() {
    String script =
        "PATH=$PATH:/usr/sbin:/sbin; rm -rf --one-file-system \"$1\"; mkdir -p \"${1%/*}\"\n"
            + creation
            + "chroot \"$1\" apt-get clean; touch \"$1.created\"";
    // The mount namespace ensures that no mounts are left behind.
    Programs.run(
        Checkout.root(),
        List.of("unshare", "--mount", "bash", "-ec", script, "create", directory().toString()));
  }
}
