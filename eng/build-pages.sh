#!/usr/bin/env bash
# Builds the web apps in web/ into src/Tomada.Node/wwwroot. Exits with code 3 if npm is missing.
set -eu
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
command -v npm > /dev/null || exit 3
cd "$root/web"
mkdir -p "$root/artifacts"

# Concurrent builds would write to the same folders. The second waits, then finds them up to date.
if command -v flock > /dev/null; then
  exec 9> "$root/artifacts/.pages-lock"
  flock 9
fi

page="$root/src/Tomada.Node/wwwroot/index.html"
if [ ! -f "$page" ] || [ "$0" -nt "$page" ] || [ -n "$(find . \
  \( -name node_modules -o -path ./browser \) -prune -o ! -name . -newer "$page" -print -quit)" ]; then
  "$root/eng/npm-install.sh" . --omit=dev
  echo "step: Building the web apps"
  # The page gets the time at which the build began, so that an edit during it causes another.
  touch "$root/artifacts/.pages-begun"
  npm run --silent build
  touch -r "$root/artifacts/.pages-begun" "$page"
fi
