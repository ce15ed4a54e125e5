#!/usr/bin/env bash
# Gives the built program native code in the folders from which tests start it: they start hundreds
# of processes, and each would else compile the same methods again. Where the compiler cannot be had,
# tests are slower and else the same. A build puts its own code back. eng/native.sh
set -u
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=$root/artifacts/bin
out=$root/artifacts/native

# The newest runtime, which 'dotnet' starts the program with, and the compiler of the same version.
read -r _ version shared < <(dotnet --list-runtimes | grep '^Microsoft.NETCore.App 10\.' | tail -1)
shared=$(dirname "${shared:1:-1}")
case $(uname -sm) in
  "Linux x86_64") arch=x64 ;;
  "Linux aarch64") arch=arm64 ;;
  *) echo "native code: not made on $(uname -sm); tests go on without." >&2; exit 0 ;;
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
  echo "native code: no $package $version; tests go on without." >&2
  exit 0
fi

# What a process needs to start and to serve. All else is compiled where it is called, as ever.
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
    echo "native code: $name has none; see $out/$name.log" >&2
    continue
  fi
  # Only for the same code: a build writes its own again.
  for tests in Api Audit Contract Devices Golden Network Node Ocpp Scenario; do
    copy=$bin/Tomada.$tests.Tests/release/$name.dll
    cmp -s "$built" "$copy" && cp --remove-destination "$out/$name.dll" "$copy"
  done
done
exit 0
