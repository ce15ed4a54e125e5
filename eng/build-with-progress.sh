#!/usr/bin/env bash
# Builds a project and the web apps side by side, and prints each step with the elapsed time.
# Usage: eng/build-with-progress.sh PROJECT
set -u -o pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/eng/prerequisites.sh"
log=$root/artifacts/build.log
quiet_seconds_max=15

build() {
  # The node embeds the web apps, so its build waits for this one and reports its failure.
  if can_lock; then
    "${hears_interrupt[@]}" node "$root/eng/build-pages.mjs" &
  fi
  echo "step: Restoring the .NET packages"
  TOMADA_BUILD_VERBOSITY=minimal "$root/eng/build.sh" "$1"
  local ended=$?
  wait
  return "$ended"
}

show() {
  printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"
  shown=$SECONDS
}

# Reads a line or times out, and fails only at the end of the input. Bash 3.2 returns the same status
# for a timeout and the end, but at the end a repeated read returns at once.
read_line() {
  local began=$SECONDS
  line=''
  read -r -t "$quiet_seconds_max" line || [ "$SECONDS" -gt "$began" ]
}

show_steps() {
  local line shown=$SECONDS
  while read_line; do
    case $line in
      "step: "*) show "${line#step: }" ;;
      Tomada.*" -> "*) show "Compiled ${line%% *}" ;;
    esac
    [ $((SECONDS - shown)) -lt "$quiet_seconds_max" ] || show "Still working …"
  done
}

mkdir -p "$root/artifacts"
if ! build "$1" < /dev/null 2>&1 | tee "$log" | show_steps; then
  grep -Ew "error|warning" "$log" | sort -u | head -20 >&2
  echo "tomada: the build failed. See the full log in $log" >&2
  exit 1
fi
show "The build is complete"
