#!/usr/bin/env bash
# Extracts the ISO 20022 payment schemas that tests need from a Debian package that includes them.
# Fails if the package cannot be downloaded. Usage: eng/check/payment-schemas.sh FOLDER
set -eu
to=$1
[ -e "$to/pain.001.001.03.xsd" ] && exit 0
package=tryton-modules-account-payment-sepa
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq "$package" > /dev/null 2>&1 \
  || { apt-get update -qq && apt-get download -qq "$package"; } > /dev/null 2>&1
dpkg-deb -x "$package"_*.deb .
mkdir -p "$to"
find . -path '*/tests/*' \( -name 'pain.001.001.0[35].xsd' -o -name 'camt.054.001.0?.xsd' \) \
  -exec cp {} "$to" \;
