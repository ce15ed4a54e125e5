# The steps that ./check --long adds. Each needs the whole machine, so they run one at a time.

release_steps=(recovery processor-time native fresh-clone)
long_steps=("${release_steps[@]}" "${searches[@]}")
lab=$root/artifacts/bin/Tomada.Lab/release/tomada-lab.dll

run_long_steps() {
  local step
  # These steps run for minutes or measure speed, so they use the normal runtime settings.
  unset "${short_run_settings[@]%=*}"
  export TOMADA_LONG=1
  for step in "$@"; do run_alone "$step"; done
}

search() { # one of $searches
  local seed minutes=${TOMADA_SEARCH_MINUTES:-${search_minutes[$1]}} started=$SECONDS
  while true; do
    seed=${TOMADA_SEARCH_SEED:-$((RANDOM << 15 | RANDOM))}
    echo "Minute $(((SECONDS - started) / 60)) of $minutes: seed $seed"
    if ! "round_of_$1"; then
      echo "Repeat this round with: TOMADA_SEARCH_SEED=$seed ./check $1"
      return 1
    fi
    [ -z "${TOMADA_SEARCH_SEED-}" ] || return 0
    [ ! -e "$report.skipped" ] || return 0
    [ $((SECONDS - started)) -lt $((minutes * 60)) ] || return 0
  done
}

# Runs the explicit system tests: backups, fencing, damaged stores, lost keys and upgrades.
step_recovery() {
  local -x TOMADA_LONG='' "${short_run_settings[@]}"
  local ended=0 options=(-preEnumerateTheories -explicit only "${xunit_options[@]}")
  local loaded='Tomada.Network.Tests*'
  run_tests System "$report-nodes" "${options[@]}" -namespace- "$loaded" -maxThreads "$slots" || ended=1
  run_tests System "$report-load" "${options[@]}" -namespace "$loaded" -maxThreads 1 || ended=1
  return "$ended"
}

# Compares the CPU time of a transaction with the newest release. They take turns, because even CPU
# time differs by a factor of two between days on the same machine.
step_processor_time() {
  local release
  release=$(test/golden/build-release.sh "$(tail -1 test/golden/versions.txt | cut -d ' ' -f 1)") \
    || return
  dotnet "$lab" bench consensus --clients 256 --rounds 4 --seconds 5 --warmup 40 \
    --baseline "$release/artifacts/bin/Tomada.Cli/release/tomada.dll" --json "$report.json"
  node -e 'const { results } = require(process.argv[1]);
    const cpu = results.find(({ id }) => id === "n3-256-clients-cpu-beside-baseline");
    process.exit(cpu.pass ? 0 : 1)' "$report.json"
}

# Compiles the executable of the Linux packages, and tests the packages, every command, and the
# libraries that only some nodes use. Only this program starts fast enough for the demo's targets.
step_native() {
  local arch=x64 out=$root/artifacts/native ended=0
  [ "$(uname -m)" = aarch64 ] && arch=arm64
  rm -rf "$out"
  ./package --out "$out" --arch "$arch" single || return
  TOMADA_PROGRAM=$(echo "$out"/tomada-*)
  export TOMADA_PROGRAM
  "$TOMADA_PROGRAM" demo --once --strict || ended=1
  "$TOMADA_PROGRAM" demo --once --strict --kill C || ended=1
  run_tests System "$report" -maxThreads 1 -class '*.EveryCommandTests' -class '*.PackageTests' \
    -class Tomada.Scenario.Tests.TelemetryTests -class '*.Postgres.NodeTests' || ended=1
  TOMADA_LONG='' step_browser || ended=1
  return "$ended"
}

step_fresh_clone() { eng/check/fresh-clone.sh; }
