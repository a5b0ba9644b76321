# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see scripts.ts
# ZeroTier's daemon on this host, and its API, which answers nobody else: https://docs.zerotier.com/service/v1
HOME_FOLDER=/var/lib/zerotier-one
INSTALLED="$RECORD/zerotier.version"
# "id site node" of a controller that was here, and where it went.
MOVED="$RECORD/zerotier.moved"
KEYRING=/etc/apt/keyrings/isthmus-zerotier.asc
SOURCE_LIST=/etc/apt/sources.list.d/isthmus-zerotier.list

# apt ARGUMENT…: what it says, whoever else is installing something meanwhile.
apt() { (umask 022 && DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 "$@" 2>&1 9>&-); }

# Whether what is here is what was installed by this script, and not replaced by somebody since.
is_ours() {
  case $1 in
  '') return 1 ;;
  'half of it') ;;
  *) [ "$(dpkg-query -W -f '${Version}' zerotier-one 2>/dev/null || true)" = "$1" ] ;;
  esac
}

# The makers' own package, from their signed source. A ZeroTier that others installed is left to them.
install_zerotier() {
  local codename said recorded
  recorded=$(cat "$INSTALLED" 2>/dev/null || true)
  if [ "$recorded" = "$VERSION" ]; then return 0; fi
  if command -v zerotier-one >/dev/null && ! is_ours "$recorded"; then return 0; fi
  command -v apt-get >/dev/null || fail 'ZeroTier is missing, and its packages are for Debian and Ubuntu' 'install zerotier-one on this host yourself, and run again'
  codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  step "get ZeroTier $VERSION"
  put "$KEYRING" 0644 "$MAKERS_KEY"
  put "$SOURCE_LIST" 0644 "deb [signed-by=$KEYRING] $SOURCE/$codename $codename main"$'\n'
  # This source alone: others may be broken, and are none of ours.
  said=$(apt update -o "Dir::Etc::SourceList=$SOURCE_LIST" -o Dir::Etc::SourceParts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any) || no_packages "$said"
  step "install ZeroTier $VERSION"
  # Before the first file, or a run that dies here leaves what looks like somebody else's.
  put "$INSTALLED" 0600 'half of it'
  said=$(apt install --no-install-recommends --allow-downgrades --allow-change-held-packages "zerotier-one=$VERSION") ||
    fail "zerotier-one $VERSION cannot be installed ($(error_in "$said"))" 'install zerotier-one on this host yourself, and run again'
  # No upgrade that nobody asked for.
  apt-mark hold zerotier-one >/dev/null 9>&-
  put "$INSTALLED" 0600 "$VERSION"
}

error_in() { awk '/^(E|Err|W)/ && !found++' <<<"$1"; }

# no_packages "what apt said": a source that is away is told; one that has nothing for this host, or another signature, is an error.
no_packages() {
  case $1 in
  *'not signed'* | *NO_PUBKEY* | *BADSIG* | *'signature verification'* | *"couldn't be verified"*)
    fail "the packages at $SOURCE are not signed by ZeroTier's makers ($(error_in "$1"))" 'find out who answers there; or install zerotier-one on this host yourself' ;;
  *' 404 '* | *'File not found'*)
    fail "ZeroTier's makers have no packages for this system at $SOURCE" 'install zerotier-one on this host yourself, and run again' ;;
  *) not_yet away "$SOURCE does not answer ($(error_in "$1"))" ;;
  esac
}

# api METHOD PATH [JSON]. What curl takes for a form is refused where it is longer than 8 KiB: ext/cpp-httplib/httplib.h.
api() {
  local port
  port=$(cat "$HOME_FOLDER/zerotier-one.port" 2>/dev/null || echo 9993)
  curl -sS --fail --max-time 20 -X "$1" -K <(printf 'header = "X-ZT1-Auth: %s"\n' "$(cat "$HOME_FOLDER/authtoken.secret")") -H 'Content-Type: application/json' ${3+--data "$3"} "http://127.0.0.1:$port/$2"
}

# json NAME: the first value of that name in standard input, which has no spaces that count.
json() {
  tr -d '[:space:]' | sed 's/[,{]/\n/g' |
    awk -v name="\"$1\":" 'index($0, name) == 1 && !found++ { value = substr($0, length(name) + 1); gsub(/["}\]]/, "", value); print value }'
}

answers() { api GET status >/dev/null 2>&1; }

# Sets ID, by which controllers know this host.
start_zerotier() {
  if ! answers; then
    step 'start zerotier-one'
    ISTHMUS_UNIT=zerotier-one
    systemctl enable --now zerotier-one >/dev/null 2>&1 9>&- || true
    retry 30 answers || fail 'zerotier-one does not run' 'the lines above name the cause'
    ISTHMUS_UNIT=''
  fi
  ID=$(api GET status | json address)
}

start_controller() {
  install_zerotier
  start_zerotier
  api GET controller >/dev/null 2>&1 || fail "the ZeroTier on $NODE has no controller" \
    'install a build that has one there: zerotier-one 1.14.2, or a later one that is made with ZT_NONFREE=1; Isthmus leaves it as it is'
}
