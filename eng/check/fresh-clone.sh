#!/usr/bin/env bash
# Runs ./check and the demo in a fresh clone. The demo runs twice to show that it is repeatable.
# Fails if any temporary file or process is left behind.
set -eu
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
git clone --quiet "$root" "$folder/tomada"
cd "$folder/tomada"
env -u TOMADA_LONG ./check # The long tests have already run in the original checkout.
mkdir "$folder/tmp"
export TMPDIR="$folder/tmp"
for _ in 1 2; do
  ./tomada demo --once
  ./tomada demo --once --kill C
done
if [ -n "$(ls -A "$folder/tmp")" ]; then
  echo "fresh-clone: the demo left these files in the temporary folder:" >&2
  ls -lA "$folder/tmp" >&2
  exit 1
fi
if [ -n "$(git status --porcelain)" ]; then
  echo "fresh-clone: these files of the checkout were added or changed:" >&2
  git status --short >&2
  exit 1
fi
if pgrep -f "$folder/tomada/artifacts" > /dev/null; then
  echo "fresh-clone: these processes are still running:" >&2
  pgrep -fa "$folder/tomada/artifacts" >&2
  exit 1
fi
