#!/usr/bin/env bash
# Builds in Release with one compiler for all projects, which would else each start a cold one, and
# leaves nothing running. eng/build.sh PROJECT [OPTION ...]
set -u
# The build's tools leave folders behind; they stay out of the machine's temporary folder.
folder=$(mktemp -d) || exit 1
compiler=tomada-$$
end() {
  local sdk folders
  sdk=$(dotnet --version)
  folders=$(dotnet --list-sdks | sed -n "s/^$sdk \[\(.*\)\]$/\1/p")
  TMPDIR=$folder dotnet "$folders/$sdk/Roslyn/bincore/VBCSCompiler.dll" "-pipename:$compiler" -shutdown
  rm -rf "$folder"
}
trap end EXIT
# The compiler would spend half its time on profiling and recompiling itself (400 is hexadecimal).
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=400
TMPDIR=$folder dotnet build "$@" -c Release -nologo -nodeReuse:false -v quiet \
  -p:UseSharedCompilation=true "-p:SharedCompilationId=$compiler"
