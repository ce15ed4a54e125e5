# Finds and runs the C# test projects for ./check. "Ledger" stands for test/Tomada.Ledger.Tests.

# The slowest projects start first. The rest are found by their folders.
projects=(Scenario Network Ocpp Golden Node.Ocpi Node.Chain Node Api Replication Consensus Ledger)
for folder in test/Tomada.*.Tests/*.csproj; do
  folder=$(basename "$folder" .Tests.csproj)
  is_among "${folder#Tomada.}" "${projects[@]}" || projects+=("${folder#Tomada.}")
done

# Only --full builds Explorer, because its browser library is a download of 200 MB.
mapfile -t default_projects < <(printf '%s\n' "${projects[@]}" | grep -vx Explorer)

# These start no node and have no deadlines.
computing_projects=(Replication Consensus Ledger DeviceApi Fuzz Import Oracle Primitives Routing Spec
  Tidy Transparency Charging Settlement Billing)

# Scenarios run one at a time, so several processes divide their classes. The last one takes those
# that share a network, so that it is created only once.
scenario_parts=3

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_EnableDiagnostics=0

# Hundreds of processes live for seconds, and would spend a third of them on compiling their own code.
# So .NET profiles nothing, recompiles a method after 0x1000 calls instead of 30, and does not remap
# the memory for each method. Idle threads do not spin, because other processes need the cores.
short_run_settings=(DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=1000
  DOTNET_EnableWriteXorExecute=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0)
export "${short_run_settings[@]}"

assembly_of() { echo "$root/artifacts/bin/Tomada.$1.Tests/release/Tomada.$1.Tests.dll"; }

projects_with_full_tests() {
  local project
  for project in "${projects[@]}"; do
    grep -rq --include='*.cs' FullCheck "test/Tomada.$project.Tests" && echo "$project"
  done
}

split_large_projects() { # steps
  local step
  for step in "$@"; do
    if [ "$step" = Scenario ] && [ "$selection" != default ] && [ ${#xunit_options[@]} -eq 0 ]; then
      seq -f 'Scenario-%g' "$scenario_parts"
    else
      echo "$step"
    fi
  done
}

# Ends a command that hangs. The limit is far above the time of the slowest step.
limited() {
  local limit=45m
  [ -z "${TOMADA_LONG-}" ] || limit=4h
  timeout --foreground --verbose --kill-after=30s "$limit" "${hears_interrupt[@]}" "$@"
}

# The log names each test that has been running for five minutes.
run_tests() { # project, start of the report's file name, xUnit options...
  local watch=(-longRunning 300)
  # xUnit's watcher blocks a thread of the pool, and the billing simulation has only one.
  [ "$1" != Billing ] || watch=()
  measured "$2" dotnet "$(assembly_of "$1")" -noLogo -noColor "${watch[@]}" \
    -result-ctrf "$2.xunit.json" "${@:3}"
}

list_classes() { dotnet "$(assembly_of "$1")" -noColor -list classes "${@:2}"; }

test_project() { # a project, or a part such as Scenario-2
  local project=${1%-*} options=(-preEnumerateTheories) classes class at=0
  case $selection in
    default) options+=(-trait- level=full) ;;
    full) options+=(-trait level=full) ;;
  esac
  # Several projects run at once, so each may not start a thread for every core.
  is_among -maxThreads "${xunit_options[@]}" || options+=(-maxThreads 2)
  if [ "$1" = "Scenario-$scenario_parts" ]; then
    # A second -trait would add tests, so the classes are named.
    classes=$(list_classes "$project" -trait network=shared) || return
    for class in $classes; do options+=(-class "$class"); done
  elif [ "$project" != "$1" ]; then
    options+=(-trait- network=shared)
    classes=$(list_classes "$project" "${options[@]}") || return
    for class in $classes; do
      [ $((at++ % (scenario_parts - 1) + 1)) -eq "${1#*-}" ] || options+=(-class- "$class")
    done
  fi
  run_tests "$project" "$report" "${options[@]}" "${xunit_options[@]}"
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
