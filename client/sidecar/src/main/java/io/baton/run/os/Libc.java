package io.baton.run.os;

import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** JNA bindings of the C library. Names and arguments are those of the manual pages. */
final class Libc {
  static final int ESRCH = 3;
  static final int EINTR = 4;
  static final int ENOEXEC = 8;
  static final int EAGAIN = 11;

  private static final int SIGSET_BYTES = 128;
  private static final NativeLibrary LIBRARY = load();

  static {
    Native.register(Libc.class, LIBRARY);
  }

  private Libc() {}

  private static NativeLibrary load() {
    // Without this property JNA runs ldconfig, to find libraries that are not needed here.
    System.setProperty("jna.platform.library.path", "");
    // The distribution has JNA's own library unpacked, so no writable directory is needed.
    Path unpacked =
        ClassLocation.of(Platform.class)
            .resolveSibling("native/com/sun/jna/" + Platform.RESOURCE_PREFIX);
    if (Files.isDirectory(unpacked)) {
      System.setProperty("jna.boot.library.path", unpacked.toString());
    }
    return NativeLibrary.getProcess();
  }

  /** Returns a C function, which can be called or passed as a pointer. */
  static Function function(String name) {
    return LIBRARY.getFunction(name);
  }

  /** Returns a {@code sigset_t} for a mask in which bit N - 1 stands for signal N. */
  static Memory sigset(long mask) {
    Memory set = new Memory(SIGSET_BYTES);
    set.clear();
    set.setLong(0, mask);
    return set;
  }

  static int errno() {
    return Native.getLastError();
  }

  /** Returns the result of a call, or throws with {@code errno} if the result is negative. */
  static int check(String call, int result) throws IOException {
    if (result < 0) {
      throw new IOException(call + ": " + strerror(errno()));
    }
    return result;
  }

  static native String strerror(int errno);

  static native int access(byte[] path, int mode);

  static native int close(int fd);

  static native int fcntl(int fd, int command, NativeLong argument);

  static native int pipe(int[] fds);

  static native int socket(int domain, int type, int protocol);

  static native NativeLong sendto(
      int fd, byte[] buffer, NativeLong count, int flags, byte[] address, int addressLength);

  static native NativeLong send(int fd, byte[] buffer, NativeLong count, int flags);

  static native int bind(int fd, byte[] address, int addressLength);

  static native int connect(int fd, byte[] address, int addressLength);

  static native int listen(int fd, int backlog);

  static native int accept4(
      int fd, @Nullable Pointer address, @Nullable Pointer addressLength, int flags);

  static native int getsockopt(int fd, int level, int name, int[] value, int[] length);

  static native int eventfd(int initialValue, int flags);

  static native int geteuid();

  static native int capget(int[] header, int[] sets);

  static native int capset(int[] header, int[] sets);

  static native int getpgid(int pid);

  static native int getdtablesize();

  static native int socketpair(int domain, int type, int protocol, int[] fds);

  static native NativeLong sendmsg(int fd, Pointer message, int flags);

  static native NativeLong recvmsg(int fd, Pointer message, int flags);

  static native int setsockopt(int fd, int level, int name, int[] value, int length);

  static native int shutdown(int fd, int how);

  static native NativeLong read(int fd, byte[] buffer, NativeLong count);

  static native NativeLong write(int fd, byte[] buffer, NativeLong count);

  static native int poll(Pointer fds, NativeLong count, int timeoutMillis);

  static native int poll(byte[] fds, NativeLong count, int timeoutMillis);

  static native int kill(int pid, int signal);

  static native int prlimit(int pid, int resource, long @Nullable [] next, long @Nullable [] old);

  static native int waitpid(int pid, int[] status, int options);

  static native int prctl(int option, NativeLong a, NativeLong b, NativeLong c, NativeLong d);

  static native NativeLong syscall(
      NativeLong number, NativeLong a, NativeLong b, NativeLong c, NativeLong d);

  static native Pointer signal(int signal, @Nullable Pointer handler);

  static native int sigprocmask(int how, Pointer set, @Nullable Pointer old);

  static native int signalfd(int fd, Pointer mask, int flags);

  static native int clock_gettime(int clock, Pointer time);

  static native int timer_create(int clock, Pointer event, Pointer timer);

  static native int timer_settime(
      @Nullable Pointer timer, int flags, Pointer value, @Nullable Pointer old);

  static native int execv(byte[] path, Pointer argv);

  static native int posix_spawn(
      int[] pid, byte[] path, Pointer actions, Pointer attributes, Pointer argv, Pointer envp);

  static native int posix_spawn_file_actions_init(Pointer actions);

  static native int posix_spawn_file_actions_destroy(Pointer actions);

  static native int posix_spawn_file_actions_adddup2(Pointer actions, int from, int to);

  static native int posix_spawn_file_actions_addclose(Pointer actions, int fd);

  static native int posix_spawnattr_init(Pointer attributes);

  static native int posix_spawnattr_destroy(Pointer attributes);

  static native int posix_spawnattr_setflags(Pointer attributes, short flags);

  static native int posix_spawnattr_setsigmask(Pointer attributes, Pointer set);

  static native int posix_spawnattr_setsigdefault(Pointer attributes, Pointer set);
}
