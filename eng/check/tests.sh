# Finds and runs the C# tests for ./check. docs/internals/testing.md explains their kinds.

# The projects of 'dotnet test'. Billing needs a thread pool with one thread, and Fuzz rewrites
# assemblies, so each has its own process.
unit_projects=(Unit Billing Fuzz)

# A suite is a folder in Tomada.Unit.Tests, in Tomada.System.Tests, or in both.
has_folder() { [ -d "test/Tomada.$1.Tests/$2" ]; } # project, suite

# The slowest suites start first.
suites=(Scenario Node.Ocpi Ocpp Golden Node.Chain Node Api)
for folder in test/Tomada.{Unit,System}.Tests/*/; do
  folder=$(basename "$folder")
  is_among "$folder" "${suites[@]}" || suites+=("$folder")
done

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_EnableDiagnostics=0

# Hundreds of processes live for seconds, and would spend a third of them on compiling their own code.
# So .NET profiles nothing, recompiles a method after 0x1000 calls instead of 30, and does not remap
# the memory for each method. Idle threads do not spin, because other processes need the cores.
short_run_settings=(DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=1000
  DOTNET_EnableWriteXorExecute=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0)
export "${short_run_settings[@]}"

# Prints the projects in which a suite runs. $selection is "unit", "system" or "all".
projects_of() { # suite
  if [ "$selection" != system ] && has_folder Unit "$1"; then
    echo Unit
    [ "$selection" = all ] || return 0
  fi
  if has_folder System "$1"; then echo System; fi
}

# Ends a command that hangs. The limit is far above the time of the slowest step.
limited() {
  local limit=45m
  # A step with a low priority hardly runs until the others have ended.
  [ -z "${TOMADA_LONG-}" ] && [ "$(nice)" -le 0 ] || limit=2h
  timeout --foreground --verbose --kill-after=30s "$limit" "${hears_interrupt[@]}" "$@"
}

# Uses xUnit's own runner, whose options may follow './check NAME --'.
run_tests() { # project, start of the report's file name, xUnit options...
  # The log names each test that has been running for five minutes.
  local watch=(-longRunning 300)
  # xUnit's watcher blocks a thread of the pool, and the billing simulation has only one.
  [ "$1" != Billing ] || watch=()
  measured "$2" dotnet "$root/artifacts/bin/Tomada.$1.Tests/release/Tomada.$1.Tests.dll" \
    -noLogo -noColor "${watch[@]}" -result-ctrf "$2.xunit.json" "${@:3}"
}

test_project() { # one of $unit_projects
  if [ "$selection" = all ]; then
    run_tests "$1" "$report" -explicit on "${xunit_options[@]}"
    return
  fi
  measured "$report" dotnet test --project "test/Tomada.$1.Tests" --no-build --no-progress \
    --results-directory "$results" --report-xunit-ctrf \
    --report-xunit-ctrf-filename "${report##*/}.xunit.json"
}

test_suite() { # suite
  local project ended=0 threads=2 options=()
  # xUnit would add a second namespace to the first, and cannot combine one with a query.
  if ! is_among -namespace "${xunit_options[@]}" && ! is_among -filter "${xunit_options[@]}"; then
    options+=(-namespace "Tomada.$1.Tests*")
  fi
  # Several suites run at once, so each may not start a thread for every core.
  # An idle node also uses CPU time, so more networks at once only make every one slower.
  ! is_among "$1" Network Scenario Golden || threads=1
  is_among -maxThreads "${xunit_options[@]}" || options+=(-maxThreads "$threads")
  [ "$selection" != all ] || options+=(-explicit on)
  for project in $(projects_of "$1"); do
    run_tests "$project" "$report-$project" "${options[@]}" "${xunit_options[@]}" || ended=1
  done
  return "$ended"
}

# Runs the simulations against planted faults, and with enough fixed seeds to reach every case.
step_sweeps() {
  local project ended=0
  for project in "${unit_projects[@]}"; do
    run_tests "$project" "$report-$project" -preEnumerateTheories -explicit only \
      "${xunit_options[@]}" || ended=1
  done
  return "$ended"
}

# The other steps name a project, so only this one shows that the solution's command finds the tests.
step_dotnet_test() {
  limited dotnet test --no-build --no-progress --filter-method '*.A_connection_fails_a_unit_test' \
    && grep -q 'succeeded: 1$' "$log"
}

# With --coverage, records the code that a command and its child processes run.
measured() { # start of the report's file name, command...
  local collect=()
  [ -z "$coverage" ] || collect=(env DOTNET_EnableDiagnostics=1 dotnet dotnet-coverage collect
    --settings eng/check/coverage.xml --output-format cobertura --output "$1.cobertura.xml" --)
  limited "${collect[@]}" "${@:2}"
}

step_coverage_report() {
  rm -rf "$coverage"
  dotnet reportgenerator "-reports:$results/*.cobertura.xml" "-targetdir:$coverage" \
    '-reporttypes:Html;TextSummary' '-filefilters:-*/artifacts/*' -verbosity:Warning || return
  grep -E '(Line|Branch) coverage' "$coverage/Summary.txt"
  echo "The report is $coverage/index.html"
}
