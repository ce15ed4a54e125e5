#!/usr/bin/env bash
# Makes the golden data of a release: test/golden/make.sh COMMIT [PART ...]
# The parts are chains, network, answers, ocpp, companies, billing, money and contracts.
# The default is all of them.
# The script builds maker/ and recorder/ among the sources of that commit. It never overwrites a
# file that is already stored.
set -eu
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
commit=$(git -C "$here" rev-parse "${1:?usage: test/golden/make.sh COMMIT [PART ...]}^{commit}")
shift
[ $# -gt 0 ] || set -- chains network answers ocpp companies billing money contracts
target=$here/${commit:0:8}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
source=$("$here/build-release.sh" "${commit:0:8}")
maker=$source/artifacts/bin/Maker/release/Tomada.System.Tests.dll
mkdir "$work/golden"

build() { "$here/../../eng/build.sh" "$source/$1" -p:SkipPages=true -p:RunAnalyzers=false \
  "-p:SourceRevisionId=$commit" "${@:2}"; }

make_part() {
  dotnet "$maker" "$work/golden" "$work/$1" "$1" "$source"
}

# Runs the release's ledger tests with real signatures, and keeps the chains that they build.
record() {
  local class classes=() folder=$source/test/golden/recorder
  rm -rf "$folder"
  cp -r "$source/test/Tomada.Unit.Tests/Ledger" "$folder"
  cp -r "$source/test/Tomada.Testing" "$folder/Testing"
  rm "$folder"/Testing/*.csproj
  cp "$here"/recorder/* "$folder"
  sed -i -f "$folder/LedgerWorld.sed" "$folder"/Testing/{LedgerWorld,Driver/OutageMoves}.cs
  build test/golden/recorder -p:BuildProjectReferences=false
  while read -r class; do classes+=(-class "*.$class"); done < "$folder/classes.txt"
  mkdir "$work/chains"
  # The excluded test signs with a key of zeros, for which no private key exists.
  TOMADA_RECORDINGS=$work/chains \
    dotnet "$source/artifacts/bin/Recorder/release/Tomada.Unit.Tests.dll" "${classes[@]}" \
    -method- '*A_key_of_zeros*'
}

# The release's own test of the HTTP API stores the responses for a network that has none.
answers() {
  local folder=$source/test/golden/${commit:0:8} network=$work/golden/network.tar.br
  [ -e "$network" ] || network=$target/network.tar.br
  rm -rf "$folder"
  mkdir "$folder"
  cp "$network" "$folder"
  build test/Tomada.System.Tests
  REWRITE=1 dotnet "$source/artifacts/bin/Tomada.System.Tests/release/Tomada.System.Tests.dll" \
    -class '*ReleasedAnswersTests'
  cp "$folder/answers.json.br" "$work/golden"
}

rm -rf "$source/test/golden/maker"
cp -r "$here/maker" "$source/test/golden/maker"
cp "$here"/../Tomada.Testing.Nodes/{CommandList,OcppCharger}.cs "$source/test/golden/maker"
cp "$source"/test/Tomada.Testing/{Eventually,CheckLevel,Pacing}.cs \
  "$here/../Tomada.System.Tests/Golden/StartupHook.cs" "$source/test/golden/maker"
build test/golden/maker -p:BuildProjectReferences=false
for part in "$@"; do
  case $part in
    answers) answers ;;
    chains)
      record
      make_part chains
      ;;
    # This data is older than the retention of sessions from its first day. So a test that depends
    # on the real date fails at once.
    companies | billing | money)
      DOTNET_STARTUP_HOOKS=$maker GOLDEN_CLOCK_SHIFT_SECONDS=$((-500 * 86400)) make_part "$part"
      ;;
    *) make_part "$part" ;;
  esac
done

for file in "$work"/golden/*; do
  stored=$target/$(basename "$file")
  [ ! -e "$stored" ] || { echo "make.sh: $stored exists, and golden data never changes" >&2; exit 2; }
done
mkdir -p "$target"
mv "$work"/golden/* "$target"
if ! grep -q "^${commit:0:8} " "$here/versions.txt"; then
  version=$(dotnet "$source/artifacts/bin/Tomada.Cli/release/tomada.dll" --version)
  echo "${commit:0:8} ${version%%+*}" >> "$here/versions.txt"
fi
ls -l "$target"
