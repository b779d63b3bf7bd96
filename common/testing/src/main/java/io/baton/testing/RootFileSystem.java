package io.baton.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A fresh Debian 13 with systemd, as a directory and as a disk image. It is created in the system
 * cache, from this machine's apt mirror. Debian 13 is the first release that packages Java 25.
 */
public enum RootFileSystem implements Prerequisite {
  /** Without Java. */
  BARE(
      """
      suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
      apt-get -q update
      mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' "Codename: $suite" | sed -n 1p)
      debootstrap --variant=minbase \\
        --include=systemd-sysv,kmod,iproute2,procps,socat,umoci,man-db,bash-completion \\
        trixie "$1" "${mirror:?apt has no mirror for Debian $suite}"
      """),

  /**
   * With the packages that Baton's package depends on, and with D-Bus, logind, curl, nginx and
   * cron, because a test cannot download them. The last two are disabled, and their packages are in
   * {@code /var/cache/packages}.
   */
  JAVA(
      """
      cp -a "${1%/*}/bare" "$1"
      mount -t proc proc "$1/proc"
      DEBIAN_FRONTEND=noninteractive chroot "$1" apt-get -qy --no-install-recommends satisfy \\
        "$(sed -n 's/^Depends: //p' deploy/debian/control)" 'dbus, libpam-systemd, curl, nginx, cron'
      umount "$1/proc"
      chroot "$1" sh -ec 'systemctl disable nginx cron
        mkdir /var/cache/packages; cd /var/cache/packages; apt-get download nginx nginx-common cron'
      """),

  /** {@link #JAVA} with OpenSSH. Its server must be started, and creates no login sessions. */
  SSH(
      """
      cp -a "${1%/*}/java" "$1"
      # This keeps the package from starting its server on the host.
      install <(printf '#!/bin/sh\\nexit 101\\n') "$1/usr/sbin/policy-rc.d"
      DEBIAN_FRONTEND=noninteractive chroot "$1" apt-get -qy --no-install-recommends install openssh-server
      rm "$1/usr/sbin/policy-rc.d"
      echo 'UsePAM no' >"$1/etc/ssh/sshd_config.d/test.conf"
      """);

  private final String creation;

  RootFileSystem(String creation) {
    this.creation = creation;
  }

  /** Returns the root directory, which tests must not change. */
  public Path directory() {
    return Checkout.systemCache().resolve("debian-13").resolve(name().toLowerCase(Locale.ROOT));
  }

  /** Returns an ext4 image of the directory, which tests must not change. */
  public Path image() {
    return Path.of(directory() + ".ext4");
  }

  @Override
  public boolean isMet() {
    return Files.exists(image());
  }

  @Override
  public void install() {
    String script =
        """
        PATH=$PATH:/usr/sbin:/sbin
        mkdir -p "${1%/*}"; exec 9>"$1.lock"; flock 9
        [[ ! -e $1.ext4 ]] || exit 0
        rm -rf --one-file-system "$1" "$1.new"
        """
            + creation
            + """
            chroot "$1" apt-get clean
            mkfs.ext4 -q -E lazy_itable_init=0 -d "$1" "$1.new" 4G
            mv "$1.new" "$1.ext4"
            """;
    // The mount namespace ensures that no mounts are left behind.
    Programs.run(
        Checkout.root(),
        List.of("unshare", "--mount", "bash", "-ec", script, "create", directory().toString()));
  }
}
