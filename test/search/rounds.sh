# The searches of ./check --long. Each repeats its round with new seeds, until a round fails or its
# minutes have passed. A round gets a random seed in $seed, and may use the following ones too.

searches=(histories stories exploration fuzzing faults kills)
declare -A search_minutes=(
  [histories]=5 [stories]=5 [exploration]=5 [fuzzing]=5 [faults]=10 [kills]=5
)

# Random transactions against the ledger rules.
round_of_histories() {
  TOMADA_DRIVER_SEED=$seed run_tests Unit "$report-$seed" -method '*.Histories_from_a_seed*'
}

# The billing simulation with new stories, and its rule tests with other delays.
round_of_stories() {
  TOMADA_BILLING_SEED=$seed TOMADA_BILLING_STORIES=12 run_tests Billing "$report-$seed"
}

# Simulated networks with crashes, partitions and Byzantine members.
round_of_exploration() {
  local kind
  for kind in cluster:100 consensus:5000 recovery:200; do
    limited dotnet "$lab" sim --kind "${kind%:*}" --seed "$seed" --histories "${kind#*:}" || return
  done
}

# Mutated inputs for each decoder of untrusted bytes, in two processes.
round_of_fuzzing() {
  local part ended=0 parts=()
  for part in 1 2; do
    TOMADA_FUZZ_SEED=${TOMADA_FUZZ_SEED:-$seed} TOMADA_FUZZ_PART="$part/2" \
      run_tests Fuzz "$report-$seed-$part" -explicit only &
    parts+=($!)
  done
  for part in "${parts[@]}"; do wait "$part" || ended=1; done
  return "$ended"
}

# Faults in real nodes. They start as in the other tests, or twelve would mostly compile.
round_of_faults() {
  local sizes=(4 7 10)
  local -x TOMADA_PROGRAM=$program "${short_run_settings[@]}"
  limited dotnet "$lab" sim faults --seed "$seed" --companies "${sizes[seed % 3]}" --minutes 3
  case $? in
    0) ;;
    3) skip "This machine cannot inject faults." ;;
    *) return 1 ;;
  esac
}

# A soak of real nodes that are killed at random moments while they work.
round_of_kills() {
  TOMADA_KILL_SEED=$seed TOMADA_KILLS=20 run_tests System "$report-$seed" \
    -class Tomada.Scenario.Tests.KillTests
}
