# shellcheck shell=dash
# Volumes (VOLUMES) and databases (DATABASES) as restic's steps see them. database.sh reports in found/ and takes orders from orders/.
# shellcheck source-path=SCRIPTDIR source=repository.sh
. /isthmus/scripts/repository.sh
# shellcheck source=embedded.sh
. /isthmus/scripts/embedded.sh

volumes=/isthmus/volumes
own=.isthmus-backup
parts="${VOLUMES?} ${DATABASES?}"

is_volume() { case " $VOLUMES " in *" $1 "*) ;; *) return 1 ;; esac }

files_of() { # VOLUME EXPRESSION...
  local top="$volumes/$1"
  shift
  find "$top" \( -path "$top/$own" -o -path "$top/lost+found" \) -prune -o ! -type d "$@"
}

mark_of() {
  if ! is_volume "$1"; then
    cut -d ' ' -f 1 "$work/found/$1"
  elif [ -e "$volumes/$1/$own/mark" ]; then
    # The application can write here, so anything else counts as no mark.
    awk '/^(restoring-)?[0-9a-f]+$/ { mark = $0 } END { print (mark == "" ? "none" : mark) }' "$volumes/$1/$own/mark"
  else
    echo none
  fi
}

# COUNT:KIB, where COUNT is of files or tables. Files may vanish meanwhile; restic itself reports unreadable ones.
measure() {
  if is_volume "$1"; then
    { files_of "$1" -exec stat -c %s {} + || true; } | awk '{ size += $1 } END { printf "%d:%.0f", NR, size / 1024 }'
  else
    echo "$(cut -d ' ' -f 2 "$work/found/$1"):$(($(stat -c %s "$work/dumps/$1") / 1024))"
  fi
}

is_empty() {
  local found
  if is_volume "$1"; then
    found=$(files_of "$1" -print | wc -l) || fail "The volume $1 cannot be read as user $(id -u)."
    [ "$found" = 0 ]
  else
    [ "$(cut -d ' ' -f 2 "$work/found/$1")" = 0 ]
  fi
}

set_mark() { # PART MARK
  if ! is_volume "$1"; then
    echo "mark $2" >"$work/orders/$1"
    return
  fi
  mkdir -p "$volumes/$1/$own"
  echo "$2" >"$volumes/$1/$own/next"
  # After a power cut, the mark must not be ahead of the data.
  sync -f "$volumes/$1/$own/next"
  mv "$volumes/$1/$own/next" "$volumes/$1/$own/mark"
  sync -f "$volumes/$1/$own/mark"
}

# The part gets the mark of its newest backup, so that backups continue from there.
restore_part() { # PART SNAPSHOT
  local mark
  mark=$(recorded "$(newest_with "$1")" "$1" mark)
  mark=${mark:-$(new_mark)}
  echo "Restoring $1 from the backup of $(field_of "$2" .time)."
  if is_volume "$1"; then
    set_mark "$1" "restoring-$2"
    restic restore --no-lock "$2:$volumes/$1" --target "$volumes/$1" --delete --verify \
      --exclude "/$own" --exclude /lost+found --include-xattr 'user.*' || fail "The volume $1 could not be restored completely."
    restore_embedded "$1" "$2"
    set_mark "$1" "$mark"
  else
    # shellcheck disable=SC2094 # the first is a path in the snapshot
    restic dump --no-lock "$2" "$work/dumps/$1" >"$work/dumps/$1" || fail "The dump of $1 could not be restored completely."
    echo "load $mark $2" >"$work/orders/$1"
  fi
}

survey() {
  local part mark amounts
  for part in $parts; do
    mark=$(mark_of "$part")
    amounts=$(measure "$part")
    echo "part:$part:$mark:$amounts"
  done >"$work/survey"
}

# Checksums that restic has no hand in: of every dump, and of up to 50 random files of each volume.
write_canaries() {
  local part file
  for part in $DATABASES; do sha256sum "$work/dumps/$part"; done
  for part in $VOLUMES; do
    { files_of "$part" -type f -size -32768k ! -path '*[[:cntrl:]\\]*' -print || true; } | shuf -n 50 |
      while IFS= read -r file; do sha256sum "$file" || true; done
  done
}

# restic also saves a snapshot when some files were unreadable, so it gets its real tag only after success.
take_snapshot() { # TAG
  local tag="$1" part taken changed
  for part in $VOLUMES; do copy_embedded "$part"; done
  write_canaries >"$work/dumps/.canaries"
  set -- "$work/dumps"
  for part in $VOLUMES; do set -- "$@" "$volumes/$part"; done
  with_lock backup --quiet --json --host isthmus --group-by host --tag "$(tr '\n' , <"$work/survey")pending" \
    --exclude "$volumes/*/$own" --exclude "$volumes/*/lost+found" "$@" >"$work/taken" ||
    fail "The backup of $APP is incomplete and does not count."
  taken=$(jq -r '.snapshot_id // empty' "$work/taken")
  # Canaries that the application changed meanwhile prove nothing: their line numbers are recorded.
  changed=$({ sha256sum -c "$work/dumps/.canaries" 2>/dev/null || true; } | awk '!/: OK$/ { printf "%d:", NR }')
  with_lock tag --quiet --remove pending --add "$tag,changed:$changed" "${taken:?}"
  open_repository
  snapshot=$(SNAPSHOT=$taken chosen_snapshot)
  [ -n "$snapshot" ] || fail "The store does not list the snapshot that was just written."
}
