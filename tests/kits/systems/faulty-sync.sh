#!/usr/bin/env bash
# In place of sync, which scripts call around each write: strikes once in each step, when a file was written and is not yet in effect.
# /etc/test-fault names the fault, and may add "everywhere": then it strikes at every write.
[ -d /usr/lib/test-host-init ] || exit 1
read -r fault everywhere </etc/test-fault
place=$(cat /run/isthmus.lock.step 2>/dev/null)
if [ -n "$everywhere" ]; then
  place+=": $(cat /run/last-sync 2>/dev/null) $1"
  echo "$1" >/run/last-sync
elif [[ ! -d $1 || ($1 == /var/lib/isthmus/* && $place != reboot*) ]]; then
  exit 0
fi
if grep -qsxF "$place" /var/log/struck; then exit 0; fi
echo "$place" >>/var/log/struck
if [ "$fault" = reboot ]; then
  systemctl reboot
  sleep 60
else
  # The sshd of this session; the script goes on until it next prints.
  read -r _ _ _ session _ <"/proc/$PPID/stat"
  kill -9 "$session"
fi
