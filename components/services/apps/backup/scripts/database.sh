#!/usr/bin/env bash
# database.sh STEP KIND NAME: the steps that need a database's own programs. KIND.sh has what differs between servers.
# shellcheck source-path=SCRIPTDIR source=common.sh
. /isthmus/scripts/common.sh

step=$1 name=$3
dump=$work/dumps/$name
# shellcheck source=/dev/null
. "/isthmus/scripts/$2.sh"

carry_out() {
  local order mark snapshot seen present
  read -r order mark snapshot <"$work/orders/$name"
  seen=$(cat "$work/found/$name")
  present=$(look)
  if [[ $present != "$seen" && -z ${SNAPSHOT:-} ]]; then
    # Another pod was faster.
    if is_ready "${present% *}"; then return; fi
    [[ $order == mark || $present == restoring-* || $present == "none 0" ]] ||
      fail "Something wrote to the database $name before it was restored. Run: npx isthmus restore $APP"
  fi
  "$order" "${present% *}" "$mark" "$snapshot" || fail "The database $name could not be prepared."
}

if [[ $step != check ]]; then
  connect "/isthmus/databases/$name"
  # Network policies admit a new pod's address only after some seconds.
  until look >/dev/null; do
    ((SECONDS < 120)) || fail "The database $name does not answer."
    sleep 2
  done
fi
case $step in
  look | dump)
    rm -f "$work/orders/$name"
    if [[ $step == dump && -z ${DISCARD:-} ]]; then dump || fail "The database $name could not be dumped."; fi
    look >"$work/found/$name"
    ;;
  load)
    if [[ -e $work/orders/$name ]]; then carry_out; fi
    rm -f "$work/orders/$name" "$dump"
    ;;
  check)
    scratch=$(mktemp -d)
    if [[ -e $dump ]]; then check "$scratch" || fail "The dump of $name cannot be loaded."; fi
    rm -rf "$scratch" "$dump"
    ;;
esac
