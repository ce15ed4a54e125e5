# Checks for and installs required tools. Sourced by ./tomada, ./check and ./package.

# Checks for the two tools that you must install yourself: the .NET 10 SDK and Node 20 or newer.
require_tools() {
  local ok=0
  if ! command -v dotnet > /dev/null || ! dotnet --list-sdks 2> /dev/null | grep -q '^10\.'; then
    echo "tomada: the .NET 10 SDK is missing. Get it at https://dotnet.microsoft.com/download/dotnet/10.0" >&2
    ok=1
  fi
  local node_major
  node_major=$(node --version 2> /dev/null | sed -E 's/^v([0-9]+).*/\1/')
  if [ "${node_major:-0}" -lt 20 ] || ! command -v npm > /dev/null; then
    echo "tomada: Node 20 or newer, with npm, is missing. Get it at https://nodejs.org" >&2
    ok=1
  fi
  return $ok
}

# Installs the third-party tools that tests use, if permitted. Tests without their tool are skipped.
install_test_tools() {
  local missing=() folder
  for folder in "$root"/test/Tomada.{Oracle,Contract,Ocpp}.Tests/npm; do
    [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ] && continue
    if (cd "$folder" && npm ci --no-audit --no-fund --loglevel=error > /dev/null); then
      touch "$folder/node_modules/.package-lock.json"
    else
      echo "check: npm could not install $folder; its tests will be skipped." >&2
    fi
  done
  "$root/eng/payment-schemas.sh" "$root/artifacts/iso20022" \
    || echo "check: cannot download the ISO 20022 schemas; their tests will be skipped." >&2
  command -v mosquitto_pub > /dev/null || missing+=(mosquitto-clients)
  [ -x /usr/sbin/mosquitto ] || missing+=(mosquitto)
  command -v age > /dev/null || missing+=(age)
  command -v chromium > /dev/null || missing+=(chromium)
  [ -x /usr/sbin/nginx ] || missing+=(nginx-light)
  command -v caddy > /dev/null || missing+=(caddy)
  command -v promtool > /dev/null || missing+=(prometheus)
  command -v curl > /dev/null || missing+=(curl)
  command -v gcc > /dev/null || missing+=(gcc libc6-dev)
  command -v shellcheck > /dev/null || missing+=(shellcheck)
  command -v ip > /dev/null || missing+=(iproute2)
  compgen -G '/usr/lib/*/faketime' > /dev/null || missing+=(libfaketime)
  command -v go > /dev/null || missing+=(golang-go)
  command -v mmdebstrap > /dev/null || missing+=(mmdebstrap)
  command -v bwrap > /dev/null || missing+=(bubblewrap)
  [ -d /usr/share/gocode/src/golang.org/x/mod/sumdb ] || missing+=(golang-golang-x-mod-dev)
  install_packages "${missing[@]}"
  install_postgresql
  # This only saves time and some distributions lack it, so its failure must not block the others.
  command -v chromium-headless-shell > /dev/null \
    || install_packages chromium-headless-shell 2> /dev/null
}

# Debian's package would create and start a cluster, but the tests start their own.
install_postgresql() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null && return 0
  # The package would start the clusters that a removed installation left behind.
  if [ "$(id -u)" -ne 0 ] || compgen -G '/etc/postgresql/*/*' > /dev/null; then
    echo "check: skipping the tests that need postgresql. Install it to run all tests." >&2
    return 0
  fi
  install_packages postgresql-common
  [ -d /etc/postgresql-common ] || return 0
  (
    settings=/etc/postgresql-common/createcluster.d/tomada.conf
    trap 'rm -f "$settings"' EXIT
    mkdir -p "${settings%/*}" && echo 'create_main_cluster = false' > "$settings" \
      && install_packages postgresql
  )
}

install_packages() { # Debian package names
  local missing=("$@")
  [ ${#missing[@]} -eq 0 ] && return 0
  if [ "$(id -u)" -ne 0 ] || ! command -v apt-get > /dev/null; then
    echo "check: skipping the tests that need ${missing[*]}. Install them to run all tests." >&2
    return 0
  fi
  echo "check: installing ${missing[*]} …"
  apt-get update -qq > /dev/null 2>&1
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" \
    > /dev/null 2>&1 || echo "check: apt-get failed. Install these manually: ${missing[*]}" >&2
  # Debian starts these servers on every address, but the tests start their own on loopback.
  local package
  for package in "${missing[@]}"; do
    case $package in
      nginx-light | caddy | prometheus)
        systemctl disable --now "${package%-light}" > /dev/null 2>&1 || true ;;
    esac
  done
}

# A process that a script starts in the background ignores SIGINT, and so do its children. This
# prefix restores the default, so that Ctrl-C and tests that send SIGINT always work.
hears_interrupt=()
env --default-signal=INT true 2> /dev/null && hears_interrupt=(env --default-signal=INT)
