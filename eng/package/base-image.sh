#!/usr/bin/env bash
# Builds the container's base layer from Debian packages, without a shell or a package manager.
# Usage: base-image.sh ARCH FILE.tar.gz
set -euo pipefail
arch=$1 file=$2

# In this hook, $1 is the layer's root. A volume at /data or /backups gets the owner set here.
# shellcheck disable=SC2016
add='cd "$1"
cat usr/share/ca-certificates/mozilla/*.crt > etc/ssl/certs/ca-certificates.crt
install -d -m 700 -o 1654 -g 1654 data backups'

mmdebstrap --quiet --variant=extract --architectures="$arch" \
  --include=base-files,ca-certificates,libc6,libssl3t64 \
  --extract-hook="$add" trixie - \
  | tar --delete --wildcards --file=- ./etc/apt ./etc/fstab ./etc/hostname ./etc/resolv.conf \
    './usr/bin/*' './usr/sbin/*' './var/lib/apt/*' './dev/*' \
  | gzip > "$file"
