#!/usr/bin/env bash
# Runs a command in the locale pt_BR and in São Paulo time. If the machine has not generated that
# locale, this script generates it in artifacts/locale. Exits with code 3 if it cannot use both.
# Usage: eng/check/in-brazil.sh COMMAND ...
set -u
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
unset LANGUAGE "${!LC_@}"
export LANG=pt_BR.UTF-8 TZ=America/Sao_Paulo

# Programs silently use English and UTC if a locale or a zone is missing.
has_locale() { [ "$(locale decimal_point 2> /dev/null)" = , ]; }

if ! has_locale; then
  export LOCPATH=$root/artifacts/locale
  mkdir -p "$LOCPATH"
  has_locale || localedef -i pt_BR -f UTF-8 "$LOCPATH/$LANG"
fi
if ! has_locale || [ "$(date -d @0 +%z)" != -0300 ]; then
  echo "check: $LANG or $TZ is not available. Install the packages locales and tzdata." >&2
  exit 3
fi
exec "$@"
