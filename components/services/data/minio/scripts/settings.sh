#!/bin/sh
# What the jobs of MinIO's chart cannot do, after each upgrade: what a bucket keeps, for how long and how much, and accounts that nobody declares any more.
# Told: `BUCKET,DAYS FOR WHAT IS DELETED,DAYS FOR EVERYTHING,QUOTA,SITE+SITE` each, and `,locked` if it has locks, then --, then all accounts. What is not stated is empty. Data is never deleted.
set -eu
ours=isthmus

store() { /usr/bin/mc --insecure --config-dir /etc/minio/mc/ "$@"; }

# The other containers of the job make buckets and accounts meanwhile.
patiently() {
  tried=0
  until said=$("$@" 2>&1); do
    tried=$((tried + 1))
    if [ "$tried" -ge 60 ]; then
      echo "MinIO refused: $said"
      exit 1
    fi
    sleep 1
  done
}

# rules DELETED ALL: what expires, in one document, so that there is never a bucket without its rules.
rules() {
  deleted="{\"ID\":\"$ours-deleted\",\"Status\":\"Enabled\",\"NoncurrentVersionExpiration\":{\"NoncurrentDays\":${1:-1}},\"Expiration\":{\"ExpiredObjectDeleteMarker\":true}}"
  all="{\"ID\":\"$ours-all\",\"Status\":\"Enabled\",\"Expiration\":{\"Days\":${2:-0}}}"
  echo "{\"Rules\":[$deleted${2:+,$all}]}" >"/tmp/$ours-rules"
  store ilm rule import "myminio/$bucket" <"/tmp/$ours-rules"
}

# A full store makes a bucket, fails to save its locks, and keeps the bucket. Without them its account can wipe it out, with all versions. Locks cannot be
# added later, so a bucket that holds nothing is made again.
with_locks() {
  store mb --with-lock --ignore-existing "myminio/$bucket" >/dev/null || return 1
  locks=$(store retention info --default "myminio/$bucket" 2>&1) && return 0
  case $locks in *'does not support locking'*) ;; *) echo "$locks" && return 1 ;; esac
  content=$(store ls --versions "myminio/$bucket/") || return 1
  if [ -n "$content" ]; then
    echo "$bucket has data and no locks, so its account can delete old versions, too. To get locks, copy the data to a new bucket" >&3
  else
    store rb "myminio/$bucket" && store mb --with-lock "myminio/$bucket"
  fi
}

settle() {
  bucket=$1 deleted=$2 all=$3 quota=$4
  [ -z "$5" ] || patiently with_locks 3>&1
  patiently store stat "myminio/$bucket"
  # The chart leaves a bucket that was there before as it is.
  [ -z "$deleted" ] || patiently store version enable "myminio/$bucket"
  # Rules of a bucket that never had ours are somebody else's.
  case "$deleted$all$(store ilm rule export "myminio/$bucket" 2>/dev/null || true)" in
    [0-9]* | *"\"$ours-"*) patiently rules "$deleted" "$all" ;;
  esac
  if [ -n "$quota" ]; then
    patiently store quota set "myminio/$bucket" --size "$quota"
  else
    patiently store quota clear "myminio/$bucket"
  fi
}

# A group without rights says which accounts are ours. An account goes last: a job that was killed begins with it again.
take_away() {
  echo "$1 is not declared any more: its account goes, and its data stays"
  store admin policy detach myminio "$1" --user "$1" || true
  store admin policy rm myminio "$1" || true
  patiently store admin user remove myminio "$1"
}

copies=' '
while [ "$1" != -- ]; do
  IFS=, read -r name deleted all quota sites locked <<END
$1
END
  settle "$name" "$deleted" "$all" "$quota" "$locked"
  while [ -n "$sites" ]; do
    copies="$copies$name/$ours-${sites%%+*} "
    case $sites in *+*) sites=${sites#*+} ;; *) sites='' ;; esac
  done
  shift
done
shift

# quoted KEY: each text that stands there in lines of JSON.
quoted() {
  while IFS= read -r line; do
    case $line in *"\"$1\":\""*) line=${line#*"\"$1\":\""} && echo "${line%%\"*}" ;; esac
  done
}

rules_of() { store --json replicate ls "myminio/$1" 2>/dev/null | quoted ID; }

# withdraw BUCKET RULE: the last one goes with all there is.
withdraw() {
  if [ "$(rules_of "$1" | wc -l)" -gt 1 ]; then
    store replicate rm --id "$2" "myminio/$1"
  else
    store replicate rm --all --force "myminio/$1"
  fi
}

# Nothing is handed on any more to a site that does not have the bucket.
for name in $(store --json ls myminio | quoted key); do
  name=${name%/}
  for rule in $(rules_of "$name"); do
    case "$rule$copies" in
      "$ours-"*" $name/$rule "*) ;;
      "$ours-"*) echo "$name has no copy at ${rule#"$ours-"} any more" && patiently withdraw "$name" "$rule" ;;
    esac
  done
done

declared=" $* "
for account; do patiently store admin group add myminio "$ours" "$account"; done
members=$(store --json admin group info myminio "$ours" 2>/dev/null || true)
case $members in
  *'"members":['*) members=${members#*'"members":['} members=${members%%]*} ;;
  *) members='' ;;
esac
IFS=,
for member in $members; do
  member=${member#\"} member=${member%\"}
  case $declared in
    *" $member "*) ;;
    *) take_away "$member" ;;
  esac
done
