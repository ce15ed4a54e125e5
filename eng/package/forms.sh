# One function for each package format. Sourced by ./package, which sets root, version, out (the
# output folder), work (a temporary folder), made (the results, each as "file|install command") and
# compiled (an executable to use instead of compiling one).

program=src/Tools/Cli/Tomada.Cli.csproj
notices=THIRD-PARTY-NOTICES.txt

# Checks for the Debian tools that a format needs.
require_for() { # format
  local tool
  for tool in $(case $1 in deb) echo dpkg-deb ;; image) echo mmdebstrap ;; esac); do
    command -v "$tool" > /dev/null && continue
    echo "package: '$1' needs $tool. On Debian or Ubuntu: sudo apt install ${tool%-deb}" >&2
    return 1
  done
}

# Checks for the linker that Native AOT needs. eng/NativeAot.props chooses the same one.
require_linker() { # arch
  local machine=x86_64 linker=gcc packages="gcc libc6-dev"
  [ "$1" = arm64 ] && machine=aarch64
  if [ "$(uname -s)" != Linux ]; then
    echo "package: the Linux packages can be built only on Linux. Here, run './package tool'." >&2
    return 1
  fi
  if [ "$(uname -m)" != "$machine" ]; then
    linker=$machine-linux-gnu-gcc
    packages="gcc-${machine/_/-}-linux-gnu libc6-dev-$(deb_arch "$1")-cross"
  fi
  command -v "$linker" > /dev/null && return 0
  echo "package: $1 needs $linker. Choose another --arch, or on Debian or Ubuntu run:" \
    "sudo apt install $packages" >&2
  return 1
}

step() { # label, command...
  local what=$1 started=$SECONDS log=$root/artifacts/package.log
  shift
  echo "$what …" >&2
  # Do not run this in an 'if' condition, where bash ignores 'set -e' inside functions.
  local before=$- ended
  set +e
  ("$@") > "$log" 2>&1
  ended=$?
  [[ $before != *e* ]] || set -e
  if [ "$ended" -ne 0 ]; then
    grep -E "error|^E:" "$log" | sort -u | head -20 >&2
    echo "package: the step '$what' failed. See the full log in $log" >&2
    exit 3
  fi
  echo "  done in $((SECONDS - started)) s" >&2
}

# Analyzers are off because ./check --full runs them.
dotnet_options=(-c Release -nologo -v quiet -nodeReuse:false -p:UseSharedCompilation=false
  -p:RunAnalyzers=false)

build_program() { # command, arguments...
  "${hears_interrupt[@]}" dotnet "$1" "$root/$program" "${dotnet_options[@]}" "${@:2}"
}

# Restores into a folder of its own, because the checkout's last restore can be for another format.
write_notices() { # file, options of the build...
  dotnet restore "$root/$program" -nologo -v quiet -nodeReuse:false -p:NuGetAudit=false \
    --artifacts-path "$work/restored" "${@:2}" \
    && node "$root/eng/package/notices.mjs" "$work/restored/obj/Tomada.Cli/project.assets.json" "$1"
}

# Appends the notices to an executable, so that every copy of the single file has them. The loader
# ignores these bytes. A file from an earlier run loses its old notices.
append_notices() { # executable, notices
  local start
  start=$(LC_ALL=C grep -abxF -m 1 "$(head -1 "$2")" "$1" | cut -d: -f1)
  [ -z "$start" ] || truncate -s $((start - 1)) "$1" || return
  { echo && cat "$2"; } >> "$1"
}

make_tool() {
  step "license notices, tool" write_notices "$work/$notices"
  step "tool" build_program pack -o "$out" -p:TomadaNotices="$work/$notices"
  made+=("$out/tomada.$version.nupkg|dotnet tool install --global tomada --source $(printf %q "$out")")
}

# Compiles the one executable that all Linux packages contain, once for each architecture.
compile() { # arch
  local folder=$work/program-$1
  [ -d "$folder" ] && return 0
  mkdir -m 755 "$folder" || exit 3
  step "license notices, $1" write_notices "$folder/$notices" -r "linux-$1" -p:TomadaNative=true
  if [ -z "$compiled" ]; then
    step "native code, $1 (10 to 20 minutes on two cores)" build_program publish -r "linux-$1" \
      -p:TomadaNative=true -o "$work/published-$1"
  fi
  install -D -m 755 "${compiled:-$work/published-$1/tomada}" "$folder/tomada" || exit 3
  append_notices "$folder/tomada" "$folder/$notices" || exit 3
}

# Prints the oldest glibc that an executable and the libraries inside it run on. It depends on the
# machine that linked it.
glibc_of() { grep -aoP 'GLIBC_\K2\.[0-9]+' "$1" | sort -V | tail -1; }

make_single() { # arch
  local file=$out/tomada-$version-linux-$1
  compile "$1"
  install -m 755 "$work/program-$1/tomada" "$file" || exit 3
  echo "The single file for $1 needs glibc $(glibc_of "$file") or newer." >&2
  made+=("$file|sudo install $(printf %q "$file") /usr/local/bin/tomada")
}

make_deb() { # arch
  local arch tree=$work/deb-$1
  arch=$(deb_arch "$1")
  local file=$out/tomada_${version}_$arch.deb
  compile "$1"
  step "Debian package, $arch" build_deb "$1" "$arch" "$tree" "$file"
  made+=("$file|sudo apt install $(printf %q "$file")")
}

deb_arch() { [ "$1" = x64 ] && echo amd64 || echo "$1"; }

build_deb() ( # arch, Debian's name for it, folder, file
  set -e
  source=$root/eng/package/debian
  mkdir -p "$3"/{DEBIAN,usr/bin,usr/lib/systemd/system,usr/share/doc/tomada}
  cp -r "$work/program-$1" "$3/usr/lib/tomada"
  ln -s ../lib/tomada/tomada "$3/usr/bin/tomada"
  cp "$source"/tomada{.service,-backup.service,-backup.timer} "$3/usr/lib/systemd/system/"
  cp "$root/LICENSE" "$3/usr/share/doc/tomada/copyright"
  mv "$3/usr/lib/tomada/$notices" "$3/usr/share/doc/tomada/"
  cp -r "$root/deploy" "$3/usr/share/tomada"
  # The manual keeps its place in the checkout, so that its links work.
  cp -r "$root"/{docs,*.md} "$3/usr/share/doc/tomada/"
  install -D -m 644 -t "$3/usr/share/doc/tomada/spec" "$root"/spec/*.md
  ln -s ../../tomada "$3/usr/share/doc/tomada/deploy"
  install -D -m 644 "$source/completion.bash" "$3/usr/share/bash-completion/completions/tomada"
  install -D -m 755 -t "$3/usr/sbin" "$source/tomada-setup"
  cp "$source"/{postinst,prerm,postrm} "$3/DEBIAN/"
  chmod -R u=rwX,go=rX "$3"
  size=$(du -sk --apparent-size "$3/usr" | cut -f1)
  glibc=$(glibc_of "$work/program-$1/tomada")
  sed "s/@version@/$version/; s/@arch@/$2/; s/@size@/$size/; s/@glibc@/$glibc/" "$source/control" \
    > "$3/DEBIAN/control"
  (cd "$3" && find usr -type f -exec md5sum {} +) > "$3/DEBIAN/md5sums"
  dpkg-deb --root-owner-group -Zzstd --build "$3" "$4"
)

make_image() { # arch
  local file=$out/tomada-$version-image-$1.tar base=$work/base-$1.tar.gz
  compile "$1"
  step "base image, $1" "$root/eng/package/base-image.sh" "$(deb_arch "$1")" "$base"
  step "container image, $1" node "$root/eng/package/serve-base.mjs" "$base" "$(deb_arch "$1")" \
    dotnet msbuild "$root/$program" -nologo -v:quiet -nodeReuse:false -t:PublishContainer \
    -p:RuntimeIdentifier="linux-$1" -p:SelfContained=true -p:PublishDir="$work/program-$1/" \
    -p:ContainerArchiveOutputPath="$file"
  made+=("$file|docker load -i $(printf %q "$file")")
}
