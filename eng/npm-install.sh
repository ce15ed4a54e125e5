#!/usr/bin/env bash
# Installs all npm packages of a folder, unless they are up to date.
# Usage: eng/npm-install.sh FOLDER
set -eu
folder=$(cd "$1" && pwd)
cd "$(dirname "${BASH_SOURCE[0]}")"
exec node --input-type=module \
  -e "import { install } from './npm.mjs'; install(process.argv[1], '--include=dev');" "$folder"
