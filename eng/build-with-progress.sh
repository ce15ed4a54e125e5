#!/usr/bin/env bash
# Builds a project and the web apps side by side, and prints each step with the elapsed time.
# The analyzers would triple the time, so only ./check --full runs them.
# Usage: eng/build-with-progress.sh PROJECT
set -u -o pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/eng/prerequisites.sh"
log=$root/artifacts/build.log
quiet_seconds_max=15

build() {
  # The node embeds the web apps, so its build waits for this one and reports its failure.
  "${hears_interrupt[@]}" "$root/eng/build-pages.sh" &
  echo "step: Restoring the .NET packages"
  TOMADA_BUILD_VERBOSITY=minimal "$root/eng/build.sh" "$1" -p:RunAnalyzers=false
  local ended=$?
  wait
  return "$ended"
}

show() {
  printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"
  shown=$SECONDS
}

show_steps() {
  local line shown=$SECONDS
  while read -r -t "$quiet_seconds_max" line || [ $? -gt 128 ]; do
    case $line in
      "step: "*) show "${line#step: }" ;;
      Tomada.*" -> "*) show "Compiled ${line%% *}" ;;
    esac
    [ $((SECONDS - shown)) -lt "$quiet_seconds_max" ] || show "Still working …"
  done
}

mkdir -p "$root/artifacts"
if ! build "$1" < /dev/null 2>&1 | tee "$log" | show_steps; then
  grep -E "\b(error|warning)\b" "$log" | sort -u | head -20 >&2
  echo "tomada: the build failed. See the full log in $log" >&2
  exit 1
fi
show "The build is complete"
