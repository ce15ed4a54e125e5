# The steps of ./check and ./check --full besides the C# tests. The step "web" is step_web.

default_steps=("${unit_projects[@]}" web demo)
full_steps=(browser sweeps analyzers lint types format dotnet-test)
computing_steps=("${unit_projects[@]}" web sweeps analyzers lint types format dotnet-test)

# The precompiled copy of the program.
program=$root/artifacts/bin/Tomada.System.Tests/release/tomada.dll

# A missing tool does not stop the run. Its tests are skipped, and the summary lists them.
step_setup() { eng/setup || [ $? -eq 3 ]; }

skip() { echo "$1" > "$report.skipped"; }

# Builds and downloads what the given suites and steps need.
prepare() {
  local name built=() npm_folders=()
  for name in "$@"; do
    case $name in
      web | lint | types | analyzers) npm_folders+=(web) ;;
      browser | native) npm_folders+=(web) built+=(System) ;;
      recovery | faults | kills) built+=(System) ;;
      Unit | demo | histories | exploration | processor-time) built+=(Unit) ;;
      Billing | stories) built+=(Billing) ;;
      Fuzz | fuzzing) built+=(Fuzz) ;;
      sweeps | dotnet-test) built+=("${unit_projects[@]}") ;;
      *) mapfile -t -O ${#built[@]} built < <(projects_of "$name") ;;
    esac
    if is_among System "${built[@]}" && has_folder System "$name/npm"; then
      npm_folders+=("test/Tomada.System.Tests/$name/npm")
    fi
  done
  run_alone build
}

step_build() {
  local filter=$root/artifacts/check.slnf paths installing
  # The build of the web apps waits for this lock, and so for the packages.
  exec 9> "$root/artifacts/.pages-lock" && flock 9
  install_npm_packages &
  installing=$!
  exec 9>&-
  if [ -n "$analyzes" ]; then
    build_with_analyzers || return
  elif [ ${#built[@]} -gt 0 ] && ! is_analyzed; then
    paths=$(printf '%s\n' "${built[@]}" | sort -u \
      | sed 's|.*|"test/Tomada.&.Tests/Tomada.&.Tests.csproj"|' | paste -sd ,)
    echo "{ \"solution\": { \"path\": \"../Tomada.slnx\", \"projects\": [$paths] } }" > "$filter"
    eng/build-with-progress.sh "$filter" || return
  fi
  wait "$installing" || return
  if [ -n "$coverage" ]; then
    dotnet tool restore > /dev/null
  elif is_among System "${built[@]}"; then
    eng/check/precompile.sh
  fi
}

# The full check compiles everything once, for both the analyzers and the tests.
build_with_analyzers() {
  echo "Compiling every project with the analyzers"
  node eng/build-pages.mjs > /dev/null &
  eng/build.sh Tomada.slnx -p:TreatWarningsAsErrors=true && touch "$results/analyzed"
}

is_analyzed() { [ -e "$results/analyzed" ]; }

install_npm_packages() {
  local folder
  for folder in "${npm_folders[@]}"; do eng/npm-install.sh "$folder" > /dev/null || return; done
}

step_demo() { measured "$report" dotnet artifacts/bin/Tomada.Cli/release/tomada.dll demo --once; }

step_web() {
  cd web && limited npm run --silent test -- \
    --reporter=default --reporter=json --outputFile.json="$report.vitest.json"
}

# Tests the web apps in a real browser against one real network. Only --long uses Chromium's own
# window, because it costs more CPU time than our pages.
step_browser() {
  local bare=/usr/bin/chromium-headless-shell
  [ -z "${TOMADA_LONG-}" ] && [ -x "$bare" ] && export TOMADA_BROWSER=${TOMADA_BROWSER:-$bare}
  export TOMADA_BROWSER_PROGRAM=${TOMADA_PROGRAM:-$program}
  cd web && TOMADA_BROWSER_RESULTS=$report.playwright.json limited npm run --silent browser
}

# Compiles every project into another folder, so that the tests can run meanwhile.
step_analyzers() {
  if is_analyzed; then
    echo "The build has run the analyzers."
    return
  fi
  eng/build.sh Tomada.slnx --artifacts-path "$root/artifacts/analyzed" -p:SkipPages=true \
    -p:TreatWarningsAsErrors=true -p:CopyLocalLockFileAssemblies=false -p:DebugType=none \
    -p:Optimize=false
}

step_format() { dotnet format whitespace --folder --verify-no-changes --exclude artifacts; }

step_types() { cd web && npm run --silent check && npx --no-install tsc -p ../eng/check; }

# Lints every JavaScript, TypeScript and Svelte file, and every shell script with what it sources.
step_lint() {
  local ended=0 shell=()
  (cd web && npm run --silent lint) || ended=1
  mapfile -t shell < <(grep -rlIzP --exclude-dir={.git,artifacts,node_modules} \
    '\A#!.*\b(ba|da)?sh\b' .)
  if command -v shellcheck > /dev/null; then
    shellcheck --check-sourced "${shell[@]}" || ended=1
  else
    skip "shellcheck is not installed. Run eng/setup."
  fi
  # Debian has no package of actionlint, so it is optional.
  if command -v actionlint > /dev/null; then actionlint .github/workflows/*.yml || ended=1; fi
  return "$ended"
}
