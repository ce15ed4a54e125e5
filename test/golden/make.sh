#!/usr/bin/env bash
# Makes the golden data of a release: test/golden/make.sh COMMIT [PART ...]
# The parts are chains, network, answers, ocpp and contracts; the default is all of them. The script
# builds maker/ among the sources of that commit. It never overwrites a file that is already stored.
set -eu
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
commit=$(git -C "$here" rev-parse "${1:?usage: test/golden/make.sh COMMIT [PART ...]}^{commit}")
shift
[ $# -gt 0 ] || set -- chains network answers ocpp contracts
target=$here/${commit:0:8}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
source=$("$here/build-release.sh" "${commit:0:8}")
mkdir "$work/golden"

build() { "$here/../../eng/build.sh" "$source/$1" -p:SkipPages=true -p:RunAnalyzers=false \
  "-p:SourceRevisionId=$commit"; }

# The release's own test of the HTTP API stores the responses for a network that has none.
answers() {
  local folder=$source/test/golden/${commit:0:8} network=$work/golden/network.tar.br
  [ -e "$network" ] || network=$target/network.tar.br
  rm -rf "$folder"
  mkdir "$folder"
  cp "$network" "$folder"
  build test/Tomada.Api.Tests
  REWRITE=1 dotnet "$source/artifacts/bin/Tomada.Api.Tests/release/Tomada.Api.Tests.dll" \
    -class '*ReleasedAnswersTests'
  cp "$folder/answers.json.br" "$work/golden"
}

rm -rf "$source/test/golden/maker"
cp -r "$here/maker" "$source/test/golden/maker"
cp "$here"/../Tomada.Testing.Nodes/{CommandList,OcppCharger}.cs "$source/test/golden/maker"
build test/golden/maker
for part in "$@"; do
  if [ "$part" = answers ]; then
    answers
  else
    dotnet "$source/artifacts/bin/Maker/release/Tomada.Node.Tests.dll" \
      "$work/golden" "$work/$part" "$part" "$source"
  fi
done

for file in "$work"/golden/*; do
  stored=$target/$(basename "$file")
  [ ! -e "$stored" ] || { echo "make.sh: $stored exists, and golden data never changes" >&2; exit 2; }
done
mkdir -p "$target"
mv "$work"/golden/* "$target"
ls -l "$target"
