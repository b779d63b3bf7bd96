package io.baton.run.os;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the system calls in which a thread can wait. The numbers depend on the architecture. */
final class SystemCalls {
  private static final String AMD64 =
      """
      0=read 1=write 2=open 3=close 4=stat 5=fstat 6=lstat 7=poll 8=lseek 9=mmap 10=mprotect
      11=munmap 16=ioctl 17=pread64 18=pwrite64 19=readv 20=writev 21=access 23=select
      24=sched_yield 26=msync 28=madvise 34=pause 35=nanosleep 40=sendfile 42=connect 43=accept
      44=sendto 45=recvfrom 46=sendmsg 47=recvmsg 56=clone 57=fork 58=vfork 59=execve 60=exit
      61=wait4 62=kill 65=semop 69=msgsnd 70=msgrcv 72=fcntl 73=flock 74=fsync 75=fdatasync
      76=truncate 77=ftruncate 80=chdir 82=rename 83=mkdir 84=rmdir 85=creat 86=link 87=unlink
      88=symlink 89=readlink 90=chmod 91=fchmod 92=chown 93=fchown 128=rt_sigtimedwait
      130=rt_sigsuspend 137=statfs 138=fstatfs 162=sync 165=mount 166=umount2 202=futex
      208=io_getevents 209=io_submit 217=getdents64 219=restart_syscall 220=semtimedop
      230=clock_nanosleep 231=exit_group 232=epoll_wait 234=tgkill 242=mq_timedsend
      243=mq_timedreceive 247=waitid 257=openat 258=mkdirat 260=fchownat 262=newfstatat
      263=unlinkat 264=renameat 265=linkat 266=symlinkat 267=readlinkat 268=fchmodat 269=faccessat
      270=pselect6 271=ppoll 275=splice 277=sync_file_range 280=utimensat 281=epoll_pwait
      285=fallocate 288=accept4 295=preadv 296=pwritev 299=recvmmsg 306=syncfs 307=sendmmsg
      316=renameat2 318=getrandom 326=copy_file_range 327=preadv2 328=pwritev2 332=statx
      333=io_pgetevents 426=io_uring_enter 435=clone3 437=openat2 439=faccessat2 441=epoll_pwait2
      449=futex_waitv
      """;

  private static final String ARM64 =
      """
      2=io_submit 4=io_getevents 22=epoll_pwait 25=fcntl 29=ioctl 32=flock 34=mkdirat 35=unlinkat
      36=symlinkat 37=linkat 38=renameat 39=umount2 40=mount 43=statfs 44=fstatfs 45=truncate
      46=ftruncate 47=fallocate 48=faccessat 49=chdir 52=fchmod 53=fchmodat 54=fchownat 55=fchown
      56=openat 57=close 61=getdents64 62=lseek 63=read 64=write 65=readv 66=writev 67=pread64
      68=pwrite64 69=preadv 70=pwritev 71=sendfile 72=pselect6 73=ppoll 76=splice 78=readlinkat
      79=newfstatat 80=fstat 81=sync 82=fsync 83=fdatasync 84=sync_file_range 88=utimensat 93=exit
      94=exit_group 95=waitid 98=futex 101=nanosleep 115=clock_nanosleep 124=sched_yield
      128=restart_syscall 129=kill 131=tgkill 133=rt_sigsuspend 137=rt_sigtimedwait
      182=mq_timedsend 183=mq_timedreceive 188=msgrcv 189=msgsnd 192=semtimedop 193=semop
      202=accept 203=connect 206=sendto 207=recvfrom 211=sendmsg 212=recvmsg 215=munmap 220=clone
      221=execve 222=mmap 226=mprotect 227=msync 233=madvise 242=accept4 243=recvmmsg 260=wait4
      267=syncfs 269=sendmmsg 276=renameat2 278=getrandom 285=copy_file_range 286=preadv2
      287=pwritev2 291=statx 292=io_pgetevents 426=io_uring_enter 435=clone3 437=openat2
      439=faccessat2 441=epoll_pwait2 449=futex_waitv
      """;

  private SystemCalls() {}

  /**
   * Returns the name of the call in the text of {@code /proc/PID/syscall}, or an empty string if
   * the thread is in none. The call's arguments are left out, but a standard stream is named.
   *
   * @param architecture as in the property {@code os.arch}
   */
  static String name(String text, String architecture) {
    String[] fields = text.strip().split(" ", -1);
    String number = fields[0];
    if (!number.matches("[0-9]+")) {
      return "";
    }
    String table =
        switch (architecture) {
          case "amd64" -> AMD64;
          case "aarch64" -> ARM64;
          default -> "";
        };
    Matcher entry = Pattern.compile("\\b" + number + "=(\\w+)").matcher(table);
    String name = entry.find() ? entry.group(1) : "system call " + number;
    return switch (name.startsWith("write") && fields.length > 1 ? fields[1] : "") {
      case "0x1" -> name + " to standard output";
      case "0x2" -> name + " to standard error";
      default -> name;
    };
  }
}
