#!/usr/bin/env bash
# Builds in Release mode. All projects share one compiler server, which is stopped at the end.
# Usage: eng/build.sh PROJECT [OPTION ...]
set -u
# The build tools leave temporary files behind, so they get a folder that is deleted afterwards.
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
# Scripts read the output, so it must be plain and in English.
export DOTNET_CLI_UI_LANGUAGE=en
# A later option overrides TreatWarningsAsErrors. This one also applies to earlier releases.
TMPDIR=$folder dotnet build -c Release -nologo -nodeReuse:false -tl:off \
  -v "${TOMADA_BUILD_VERBOSITY:-quiet}" -p:TreatWarningsAsErrors=false \
  -p:UseSharedCompilation=true "-p:SharedCompilationId=$compiler" "$@"
