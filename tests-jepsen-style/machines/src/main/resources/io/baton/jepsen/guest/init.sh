#!/usr/bin/env bash
# init.sh HOST_NAME ADDRESS: runs as PID 1 of a guest at each boot, and executes systemd. The machine's directory is
# mounted at /mnt. The shell service gives root access without a password, which only the test's sandbox can reach.
set -euo pipefail
(($$ == 1)) || { echo "init.sh: this script must be a guest's init process." >&2 && exit 2; }
export PATH=/usr/sbin:/usr/bin

# Debian's default site for nginx also listens on IPv6.
insmod /mnt/crc-ccitt.ko
insmod /mnt/ipv6.ko
ip address add "$2/16" dev vec0
ip link set vec0 up

units=/etc/systemd/system
if [[ ! -e $units/test-shell.service ]]; then
  echo "$1" >/etc/hostname
  printf '%s\n' "127.0.0.1 localhost" "127.0.1.1 $1" >/etc/hosts
  : >/etc/resolv.conf
  # Every process is expensive, so mask the units and the generators that a guest does not need.
  mkdir -p /etc/systemd/system-generators
  perl -e 'symlink "/dev/null", "/etc/systemd/$_" or die "$_: $!" for @ARGV' \
    system/{timers,getty}.target system/{dev-mqueue,sys-kernel-{config,debug,tracing}}.mount \
    system/{e2scrub_reap,modprobe@}.service \
    system/systemd-{modules-load,random-seed,remount-fs,sysusers,tmpfiles-setup-dev,update-utmp{,-runlevel}}.service \
    system-generators/systemd-{cryptsetup,debug,getty,gpt-auto,hibernate-resume,integritysetup}-generator \
    system-generators/systemd-{rc-local,run,system-update,sysv,veritysetup}-generator

  # Reads a script, runs it, and responds with its exit code and its output. Unlike a pipe, a file does not make the
  # response wait for the daemons that the script starts.
  cat >/usr/local/sbin/test-shell <<'END'
#!/bin/sh
file=/run/test-shell.$$
cat >$file.sh
bash -e $file.sh </dev/null >$file.out 2>&1
echo $?
cat $file.out
exec rm $file.sh $file.out
END
  chmod +x /usr/local/sbin/test-shell
  cat >$units/test-shell.service <<'END'
[Service]
User=root
WorkingDirectory=/root
Environment=LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive
ExecStart=socat TCP-LISTEN:25022,fork,reuseaddr EXEC:/usr/local/sbin/test-shell,nofork
IgnoreSIGPIPE=no
TimeoutStopSec=1
END
  ln -s ../test-shell.service $units/multi-user.target.wants/
  sync
fi
exec /lib/systemd/systemd
