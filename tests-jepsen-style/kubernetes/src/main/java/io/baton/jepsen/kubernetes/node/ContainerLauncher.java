package io.baton.jepsen.kubernetes.node;

import static java.util.Objects.requireNonNullElse;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts a container as PID 1 of new PID, mount, UTS and IPC namespaces, on an overlay of its
 * image.
 *
 * <p>There are no cgroups and no seccomp filter. However, the kernel denies user namespaces to a
 * process in a chroot, as the default seccomp profile does.
 */
final class ContainerLauncher {
  private static final String SETUP =
      """
      set -eu
      mkdir upper work root
      ln -s "$1" image
      mount -t overlay overlay -o lowerdir=image,upperdir=upper,workdir=work root
      mkdir -p root/proc root/dev "root/$3"
      mount -t proc proc root/proc
      printf %s "$2" >root/proc/sys/kernel/hostname
      mount -t tmpfs -o mode=755 tmpfs root/dev
      cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom root/dev
      mkdir -m 1777 root/dev/shm
      ln -s /proc/self/fd root/dev/fd
      ln -s fd/0 root/dev/stdin
      ln -s fd/1 root/dev/stdout
      ln -s fd/2 root/dev/stderr
      attach() {
        if [ -d "$1" ]; then mkdir -p "$2"; elif [ ! -e "$2" ]; then install -D /dev/null "$2"; fi
        mount --bind -o "$3" "$1" "$2"
      }
      """;

  private final PodSandbox sandbox;
  private final Container container;
  private final SecurityContext security;
  private final Image image;
  private final Map<String, String> variables;
  private final Path directory;
  private final Path root;
  private final String workingDirectory;

  ContainerLauncher(PodSandbox sandbox, Container container) throws IOException {
    this.sandbox = sandbox;
    this.container = container;
    this.security = requireNonNullElse(container.getSecurityContext(), new SecurityContext());
    this.image = Image.find(sandbox.images(), container.getImage());
    this.variables = sandbox.environment().variables(container);
    this.directory = sandbox.directory().resolve("containers").resolve(container.getName());
    this.root = directory.resolve("root");
    this.workingDirectory =
        requireNonNullElse(container.getWorkingDir(), image.text("WorkingDir", "/"));
  }

  ContainerProcess start(Path log) throws IOException {
    PodSpec spec = sandbox.pod().getSpec();
    if (Stream.of(spec.getShareProcessNamespace(), spec.getHostNetwork(), spec.getHostPID())
        .anyMatch(Boolean.TRUE::equals)) {
      throw StartException.unsupported("shareProcessNamespace, hostNetwork and hostPID");
    }
    if (container.getLifecycle() != null && container.getLifecycle().getPostStart() != null) {
      throw StartException.unsupported("postStart hooks");
    }
    List<String> confinement = confinement();
    TemporaryDirectories.delete(directory);
    Files.writeString(
        Files.createDirectories(directory).resolve("start"),
        SETUP + mounts() + "exec " + Commands.quote(confinement) + " " + Commands.quote(command()));
    // The container's user may reopen /dev/stdout.
    Files.setAttribute(Files.writeString(log, ""), "unix:mode", 0666);
    List<String> launch = new ArrayList<>(sandbox.enterNetwork());
    launch.addAll(
        List.of(
            "unshare",
            "--mount",
            "--uts",
            "--ipc",
            "--pid",
            "--kill-child",
            "setsid",
            "sh",
            "start"));
    launch.addAll(
        List.of(image.root().toString(), sandbox.environment().hostname(), workingDirectory));
    ProcessBuilder builder =
        new ProcessBuilder(launch)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    return new ContainerProcess(
        ChildProcess.start(container.getName(), builder).process(), confinement, PodSandbox.now());
  }

  private String mounts() throws IOException {
    // The order of the paths mounts a parent before its children.
    Map<Path, String> lines = new TreeMap<>();
    for (String file : List.of("hosts", "hostname", "resolv.conf")) {
      attach(lines, sandbox.directory().resolve(file), "/etc/" + file, true);
    }
    for (VolumeMount mount : container.getVolumeMounts()) {
      attach(
          lines,
          sandbox.volumes().source(mount, variables),
          mount.getMountPath(),
          sandbox.volumes().isReadOnly(mount));
    }
    boolean readOnly = Boolean.TRUE.equals(security.getReadOnlyRootFilesystem());
    return String.join("", lines.values())
        + (readOnly ? "mount -o remount,bind,ro \"$PWD/root\"\n" : "");
  }

  private void attach(Map<Path, String> lines, Path source, String mountPath, boolean readOnly)
      throws IOException {
    // Links such as /var/run -> /run refer to the image, not to this machine.
    Path path = Path.of("/");
    for (Path name : Path.of(mountPath)) {
      path = path.resolve(name).normalize();
      for (int links = 0; links < 40 && Files.isSymbolicLink(below(image.root(), path)); links++) {
        path = path.resolveSibling(Files.readSymbolicLink(below(image.root(), path))).normalize();
      }
    }
    lines.put(
        path,
        Commands.quote(List.of("attach", source, below(root, path), readOnly ? "ro" : "rw"))
            + "\n");
  }

  private static Path below(Path root, Path absolute) {
    return Path.of(root.toString(), absolute.toString());
  }

  private List<String> command() {
    List<String> command = new ArrayList<>();
    if (container.getCommand().isEmpty()) {
      command.addAll(image.list("Entrypoint"));
      command.addAll(container.getArgs().isEmpty() ? image.list("Cmd") : List.of());
    }
    Stream.concat(container.getCommand().stream(), container.getArgs().stream())
        .forEach(word -> command.add(PodEnvironment.expand(word, variables)));
    if (command.isEmpty()) {
      throw StartException.configuration("no command specified");
    }
    return command;
  }

  /** Returns the command prefix that sets the container's groups, environment, root and user. */
  private List<String> confinement() throws IOException {
    PodSecurityContext pod = sandbox.pod().getSpec().getSecurityContext();
    String[] imageUser = image.text("User", "0").split(":", -1);
    Optional<String> runAsUser = either(security.getRunAsUser(), pod.getRunAsUser());
    String user = runAsUser.orElse(imageUser[0]);
    if (!user.matches("[1-9][0-9]*")
        && either(security.getRunAsNonRoot(), pod.getRunAsNonRoot()).equals(Optional.of("true"))) {
      throw StartException.configuration(
          "container has runAsNonRoot, but would run as the user " + user);
    }
    List<String> account = image.account(user);
    String group =
        either(security.getRunAsGroup(), pod.getRunAsGroup())
            .orElse(runAsUser.isEmpty() && imageUser.length > 1 ? imageUser[1] : account.get(3));
    String groups =
        Stream.concat(Stream.ofNullable(pod.getFsGroup()), pod.getSupplementalGroups().stream())
            .map(id -> "," + id)
            .collect(Collectors.joining("", group, ""));
    // The last step needs these two capabilities, and loses them by changing the user.
    List<String> prefix =
        new ArrayList<>(
            List.of("setpriv", "--no-new-privs", "--bounding-set=-all,+setuid,+sys_chroot"));
    prefix.addAll(
        List.of("--regid=" + group, "--groups=" + groups, "env", "-i", "--default-signal"));
    prefix.addAll(
        List.of("HOME=" + account.get(5), "HOSTNAME=" + sandbox.environment().hostname()));
    prefix.addAll(image.list("Env"));
    variables.forEach((name, value) -> prefix.add(name + "=" + value));
    prefix.addAll(
        List.of(
            "/usr/bin/unshare",
            "--root=" + root,
            "--wd=" + workingDirectory,
            "--setuid=" + user,
            "--"));
    return prefix;
  }

  private static Optional<String> either(@Nullable Object ofContainer, @Nullable Object ofPod) {
    return Optional.ofNullable(ofContainer != null ? ofContainer : ofPod).map(Object::toString);
  }
}
