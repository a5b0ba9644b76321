# shellcheck shell=dash
# Databases that live in a volume, such as SQLite's. restic reads a file and its log at different times, which can tear them. So those
# in use are also copied as they were at one instant, which they recover from as from a power cut: https://www.sqlite.org/howtocorrupt.html
embedded=${work:?}/dumps/.embedded

# Each file is compared after all are copied. If none differs, all had these contents when the last copy ended.
copy_at_one_instant() { # FILE FOLDER
  local suffix
  rm -rf "$2" && mkdir -p "$2" || return
  for suffix in '' -journal -wal; do
    if [ -e "$1$suffix" ]; then cp -a "$1$suffix" "$2/db$suffix" || return; fi
  done
  for suffix in -wal -journal ''; do
    if [ -e "$1$suffix" ] || [ -e "$2/db$suffix" ]; then cmp -s "$1$suffix" "$2/db$suffix" || return; fi
  done
  printf '%s\n' "$1" >"$2/path"
}

copy_embedded() { # VOLUME
  local file tries number=0
  mkdir -p "$embedded/$1"
  { files_of "$1" -type f -mtime -2 ! -path '*[[:cntrl:]]*' -print || true; } |
    sed -nE 's/(\.(db|sqlite|sqlite3))(-wal)?$/\1/p' | sort -u | while IFS= read -r file; do
    number=$((number + 1)) tries=0
    until copy_at_one_instant "$file" "$embedded/$1/$number"; do
      tries=$((tries + 1))
      if [ "$tries" = 20 ]; then
        echo "$file never stops changing: its backup may be inconsistent." >&2
        rm -rf "${embedded:?}/$1/$number"
        break
      fi
      sleep 1
    done
  done
}

# Puts these copies in place of what restic read.
restore_embedded() { # VOLUME SNAPSHOT
  local copy file suffix
  rm -rf "$embedded"
  restic restore --quiet --no-lock "$2:$work/dumps" --include "/.embedded/$1" --target "$work/dumps" --include-xattr none >/dev/null
  for copy in "$embedded/$1"/*; do
    [ -e "$copy/db" ] || continue
    file=$(cat "$copy/path")
    [ -e "$file" ] || continue
    for suffix in '' -journal -wal -shm; do
      rm -f "$file$suffix"
      if [ -e "$copy/db$suffix" ]; then cp -a "$copy/db$suffix" "$file$suffix"; fi
    done
  done
  rm -rf "$embedded"
}
