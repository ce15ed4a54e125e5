# Checks for the required tools. Sourced by ./tomada, ./check and ./package.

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

# A process that a script starts in the background ignores SIGINT, and so do its children. This
# prefix restores the default, so that Ctrl-C and tests that send SIGINT always work.
hears_interrupt=()
env --default-signal=INT true 2> /dev/null && hears_interrupt=(env --default-signal=INT)
