# The steps that ./check --long adds. Each needs the whole machine, so they run one at a time.

long_steps=(fuzzing exploration faults processor-time native fresh-clone)
lab=$root/artifacts/bin/Tomada.Lab/release/tomada-lab.dll

run_long_steps() {
  local step
  # These steps run for minutes or measure speed, so they use the normal runtime settings.
  unset "${short_run_settings[@]%=*}"
  export TOMADA_LONG=1
  for step in "$@"; do run_alone "$step"; done
}

# Fuzzes each decoder of untrusted input for five minutes, in two processes.
step_fuzzing() {
  local part ended=0 parts=()
  for part in 1 2; do
    TOMADA_FUZZ_PART="$part/2" run_tests Fuzz "$report-$part" -method '*Decoders_refuse*' \
      -showLiveOutput &
    parts+=($!)
  done
  for part in "${parts[@]}"; do wait "$part" || ended=1; done
  return "$ended"
}

# Simulates more than ten million events from a new seed. A failure prints its seed.
step_exploration() {
  local seed
  seed=$(date +%s)
  dotnet "$lab" sim --seed "$seed" --histories 2000 \
    && dotnet "$lab" sim --kind consensus --seed "$seed" --histories 200000
}

# Injects faults into real nodes for an hour, from a new seed. A failure prints its command. The
# nodes start as in the other tests, because twelve on two cores would otherwise mostly compile.
step_faults() {
  local size ended=0
  local -x TOMADA_PROGRAM=$program "${short_run_settings[@]}"
  for size in 4:30 7:20 10:10; do
    limited dotnet "$lab" sim faults --seed "$(date +%s)" --companies "${size%:*}" \
      --minutes "${size#*:}"
    case $? in
      0) ;;
      3) skip "This machine cannot inject faults."; break ;;
      *) ended=1 ;;
    esac
  done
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
  run_tests Scenario "$report-scenario" -class '*.EveryCommandTests' -class '*.PackageTests' \
    -class '*.TelemetryTests' || ended=1
  run_tests Node.Finance "$report-postgres" -class '*.NodeTests' || ended=1
  TOMADA_LONG='' step_browser || ended=1
  return "$ended"
}

step_fresh_clone() { eng/check/fresh-clone.sh; }
