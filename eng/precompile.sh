#!/usr/bin/env bash
# Precompiles the program to native code (ReadyToRun) in the tests' output folders. Tests start
# hundreds of processes, and each would otherwise JIT-compile the same methods. If the compiler is
# unavailable, the tests only run more slowly. The next build restores the original assemblies.
# Usage: eng/precompile.sh
set -u
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=$root/artifacts/bin
out=$root/artifacts/precompiled

# 'dotnet' uses the newest runtime, and the compiler must have the same version.
read -r _ version shared < <(dotnet --list-runtimes | grep '^Microsoft.NETCore.App 10\.' | tail -1)
shared=$(dirname "${shared:1:-1}")
case $(uname -sm) in
  "Linux x86_64") arch=x64 ;;
  "Linux aarch64") arch=arm64 ;;
  *) echo "precompile: $(uname -sm) is not supported, so tests will run more slowly." >&2; exit 0 ;;
esac
package=Microsoft.NETCore.App.Crossgen2.linux-$arch
rm -rf "$out"
mkdir -p "$out/compiler"
cat > "$out/compiler/compiler.csproj" << END
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup>
  <ItemGroup><PackageDownload Include="$package" Version="[$version]" /></ItemGroup>
</Project>
END
dotnet restore "$out/compiler" > "$out/compiler/log" 2>&1
packages=$(dotnet nuget locals global-packages --list | sed 's/^global-packages: //')
compiler=${packages%/}/${package,,}/$version/tools/crossgen2
if [ ! -x "$compiler" ]; then
  echo "precompile: cannot download $package $version, so tests will run more slowly." >&2
  exit 0
fi

# The assemblies that a process needs to start and serve requests. The rest are JIT-compiled.
names=(tomada Tomada.{Api,Audit,Common,Consensus,Demo,DeviceApi,Devices,Import,Ledger,Node,Ocpp}
  Tomada.{Primitives,Replication,Routing,Settlement,Transparency}
  MQTTnet MQTTnet.{AspNetCore,Server} Microsoft.Data.Sqlite
  NSec.Cryptography SQLitePCLRaw.{core,provider.e_sqlite3} Spectre.Console{,.Ansi}
  System.CommandLine Google.Protobuf Grpc.{AspNetCore.Server,Core.Api,Net.Client} NodaTime)

for name in "${names[@]}"; do
  built=$bin/Tomada.Cli/release/$name.dll
  if ! "$compiler" --targetos linux --targetarch "$arch" -O "$built" -o "$out/$name.dll" \
    -r "$bin/Tomada.Cli/release/*.dll" -r "$shared/Microsoft.NETCore.App/$version/*.dll" \
    -r "$shared/Microsoft.AspNetCore.App/$version/*.dll" > "$out/$name.log" 2>&1; then
    echo "precompile: cannot precompile $name. See $out/$name.log" >&2
    continue
  fi
  # Replace only copies that are identical to the assembly that was just precompiled.
  for tests in Api Audit Contract Devices Golden Network Node Ocpp Scenario; do
    copy=$bin/Tomada.$tests.Tests/release/$name.dll
    cmp -s "$built" "$copy" && cp --remove-destination "$out/$name.dll" "$copy"
  done
done
exit 0
