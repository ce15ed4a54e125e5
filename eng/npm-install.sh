#!/usr/bin/env bash
# Installs the npm packages of a folder, unless they are up to date.
# Usage: eng/npm-install.sh FOLDER [--omit=dev]
set -eu
cd "$1"
option=${2---include=dev}
# A complete installation also serves a caller that needs no development packages.
for installed in --include=dev "$option"; do
  [ "node_modules/.installed$installed" -nt package-lock.json ] && exit 0
done
echo "step: Downloading the npm packages"
npm ci --no-audit --no-fund --prefer-offline --loglevel=error "$option"
touch "node_modules/.installed$option"
