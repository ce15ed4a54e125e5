#!/usr/bin/env bash
# Tests ./tomada with only the tools that macOS has, and with stubs for dotnet and npm.
# The scripts run in the same Bash as this one, so start it with Bash 3.2 to test that too.
set -eu
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CLONE="$work/a clone" CALLS=$work/calls
bin=$work/bin
mkdir -p "$bin" "$CLONE"/{src,web}
cp -R "$root"/{tomada,check,eng,global.json,*.props,*.targets} "$CLONE"
touch "$CLONE"/web/{package-lock.json,index.html}
ln -s "a clone/tomada" "$work/link"
ln -s "$work/link" "$bin/tomada"
ln -s "$BASH" "$bin/bash"
for tool in basename dirname find grep head mkdir mktemp mv perl rm sed sort tee touch; do
  if path=$(command -v "$tool"); then ln -s "$path" "$bin"; fi
done

stub() {
  { echo '#!/bin/sh' && cat; } > "$bin/$1"
  chmod +x "$bin/$1"
}
for tool in env readlink; do
  stub "$tool" << END
case \$1 in -*) exit 1 ;; esac
exec "$(command -v "$tool")" "\$@"
END
done
stub node << END
[ "\$1" = --version ] || exec "$(node -p process.execPath)" "\$@"
echo "v\${STUB_VERSION:-26.0.0}"
END
stub npm << 'END'
printf '%s ' "$1" >> "$CALLS"
[ -z "$STUB_FAILS$NODE_ENV" ] || exit 1
mkdir -p node_modules ../src/Server/wwwroot
[ "$1" = ci ] || touch ../src/Server/wwwroot/index.html
END
stub dotnet << 'END'
output=$CLONE/artifacts/bin/Tomada.Cli/release
case $1 in
  --list-sdks) echo '11.0.100 [/sdk]' ;;
  *tomada.dll) echo "ran $2" ;;
  build)
    node "$CLONE/eng/build-pages.mjs" || exit 1
    printf build >> "$CALLS"
    mkdir -p "$output" && touch "$output/tomada.dll"
    ;;
esac
END

expect() { # exit code, pattern of the whole output, command
  local output code=0 pattern="^$2\$"
  output=$(PATH=$bin env "${@:3}" 2>&1) || code=$?
  [[ $code == "$1" && $output =~ $pattern ]] && return
  echo "'${*:3}' should exit with $1 and print '$2'. It exited with $code and printed: $output" >&2
  exit 1
}

expect_calls() {
  expect 0 "$1" sed -n p "$CALLS"
  : > "$CALLS"
}

make_old() { find "$CLONE" -exec touch -t 200001010000 {} +; }

# Two commands at once share one build. That needs Perl, which a minimal Linux may lack.
make_old
expect 0 '.*ran first' tomada first &
[ ! -e "$bin/perl" ] || expect 0 '.*ran second' tomada second
wait $!
expect_calls 'ci run build'

for version in 26.0.0 27.1.0; do
  expect 0 'ran two words' "STUB_VERSION=$version" tomada 'two words'
done
line='[[:print:]]*'
for version in 8.17.0 20.19.0 25.9.0 unknown; do
  expect 3 "tomada: Node 26$line" "STUB_VERSION=$version" tomada demo
done
expect 3 "tomada: ${line}WSL$line" OSTYPE=msys tomada demo
expect 3 "check: this needs Linux$line" "$CLONE/check"
expect_calls ''

# An edit causes a build, also without any lock. A failed build is tried again.
rm -f "$bin/perl"
make_old
touch -t 200101010000 "$CLONE"/web/{index.html,node_modules/.installed*}
expect 3 ".*error: 'npm run.*the build failed.*" STUB_FAILS=1 tomada demo
expect 0 '.*Building the web apps.*ran demo' NODE_ENV=development tomada demo
expect_calls 'run run build'
