#!/usr/bin/env bash
# Builds the program of a release from the git history: test/golden/build-release.sh COMMIT
# Prints the folder with its sources, artifacts/releases/COMMIT. A finished build is reused. The
# web pages and the analyzers are left out to save time.
set -eu -o pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
name=${1:?usage: test/golden/build-release.sh COMMIT}
commit=$(git -C "$root" rev-parse --verify "$name^{commit}")
folder=$root/artifacts/releases/$name

# Several test projects may ask for the same release at once.
mkdir -p "$folder"
exec 9> "$folder.lock"
flock 9
if [ ! -e "$folder/built" ]; then
  git -C "$root" archive "$commit" | tar -x -C "$folder"
  # Earlier releases target .NET 10. Today's SDK builds them, and today's runtime runs them.
  rm -f "$folder/global.json"
  # Up to 1.4.0, the projects are directly in src.
  project=$folder/src/Tools/Cli
  [ -d "$project" ] || project=$folder/src/Tomada.Cli
  # Without SourceRevisionId, the program would report the commit of the surrounding checkout.
  "$root/eng/build.sh" "$project" -p:SkipPages=true -p:RunAnalyzers=false \
    -p:RollForward=Major "-p:SourceRevisionId=$commit" >&2 9>&-
  touch "$folder/built"
fi
echo "$folder"
