# Runs the steps of ./check without overloading the cores, and records how each one ended.

results=$root/artifacts/test-results

# Prints the number of cores, within a container's CPU quota, and at most eight.
usable_cores() {
  local quota=max period=1 limits=("$(nproc)" 8)
  [ ! -r /sys/fs/cgroup/cpu.max ] || read -r quota period < /sys/fs/cgroup/cpu.max
  [ "$quota" = max ] || limits+=($(((quota + period - 1) / period)))
  printf '%s\n' "${limits[@]}" | sort -n | head -1
}

# Prints the limits of the memory in whole GB: a container's, if it has one, and the machine's.
usable_gb() {
  local kb bytes=max
  kb=$(awk '$1 == "MemTotal:" { print $2 }' /proc/meminfo 2> /dev/null)
  [ ! -r /sys/fs/cgroup/memory.max ] || read -r bytes < /sys/fs/cgroup/memory.max
  [ "$bytes" = max ] || echo $((bytes / 1000000000))
  [ -z "$kb" ] || echo $((kb * 1024 / 1000000000))
}

# Each slot runs up to two steps, which together need about 1 GB.
usable_slots() { { usable_cores && usable_gb; } | sed 's/^0$/1/' | sort -n | head -1; }

slots=${TOMADA_JOBS:-$(usable_slots)}
declare -A running=() # The step of each process ID.

is_among() { [[ " ${*:2} " == *" $1 "* ]]; }

say() { printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"; }

open_results() { # not empty to keep the last results
  mkdir -p "$root/artifacts" && exec 8> "$root/artifacts/.check-lock" || return
  if ! flock -n 8; then
    echo "check: another ./check is running in this folder. Wait until it ends." >&2
    return 1
  fi
  [ -n "$1" ] || rm -rf "$results"
  mkdir -p "$results"
  trap 'stop_steps; exit 130' INT TERM HUP
}

stop_steps() {
  local id
  for id in "${!running[@]}"; do kill -- "-$id" 2> /dev/null; done
  local deadline=$((SECONDS + 5))
  for id in "${!running[@]}"; do
    while kill -0 -- "-$id" && [ "$SECONDS" -lt "$deadline" ]; do sleep 0.2; done
    kill -KILL -- "-$id"
  done 2> /dev/null
}

# Runs a step. Its files start with $report, and only a step that passes removes its ".failed" file.
run_step() { # step, "shown" or "logged"
  local report=$results/$1${selection:+.$selection} TIMEFORMAT='%0R %0U %0S' outcome=FAILED
  local command=("step_${1//-/_}") log wall user system cpu
  log=$report.log
  is_among "$1" "${unit_projects[@]}" && command=(test_project "$1")
  is_among "$1" "${suites[@]}" && command=(test_suite "$1")
  is_among "$1" "${searches[@]}" && command=(search "$1")
  touch "$report.failed"
  if { time with_output "$2" "${command[@]}"; } 2> "$report.time"; then
    outcome=ok
    rm "$report.failed"
  fi
  read -r wall user system < <(tail -1 "$report.time")
  printf -v cpu ', CPU %4d s' $((user + system))
  # The compiler server is not a child of the step, so its CPU time is unknown.
  is_among "$1" build analyzers && cpu=''
  say "$(printf '%-6s  %-16s %4d s%s' "$outcome" "$1" "$wall" "$cpu")"
  # A run that is stopped before its summary must still show why a step failed.
  [ "$outcome" = ok ] || [ "$2" = shown ] || node eng/check/summary.mjs "$results" "${report##*/}"
  [ "$outcome" = ok ]
}

with_output() ( # "shown" or "logged", command...
  set -o pipefail
  if [ "$1" = shown ]; then
    "${@:2}" 2>&1 | tee "$log" | while IFS= read -r line; do echo "        $line"; done
  else
    "${@:2}" > "$log" 2>&1
  fi
)

# Each step has its own process group, so that no process outlives it.
start_step() { # step, "shown" or "logged", niceness
  set -m
  (
    [ "$3" -eq 0 ] || renice -n "$3" -p "$BASHPID" > /dev/null 2>&1
    run_step "$1" "$2"
  ) < /dev/null 8>&- &
  set +m
  running[$!]=$1
}

forget_ended_steps() {
  local id
  for id in "${!running[@]}"; do
    kill -0 "$id" 2> /dev/null && continue
    kill -KILL -- "-$id" 2> /dev/null
    unset "running[$id]"
  done
}

run_alone() { # step
  local selection='' ended
  say "start   $1"
  start_step "$1" shown 0
  wait $!
  ended=$?
  forget_ended_steps
  return "$ended"
}

# Steps that only compute have no deadlines. They get a low priority and use the time in which the
# nodes of the other steps wait.
is_computing() { is_among "$1" "${computing_steps[@]}"; }

# The browser and the fault runs fill the machine, and would make other nodes miss their deadlines.
is_exclusive() { is_among "$1" browser Network; }

has_free_slot() { # step
  local step computing=0 with_nodes=()
  for step in "${running[@]}"; do
    if is_computing "$step"; then computing=$((computing + 1)); else with_nodes+=("$step"); fi
  done
  if is_computing "$1"; then
    [ "$computing" -lt "$slots" ]
  elif is_exclusive "$1" || is_exclusive "${with_nodes[0]-}"; then
    [ ${#with_nodes[@]} -eq 0 ]
  else
    [ ${#with_nodes[@]} -lt "$slots" ]
  fi
}

run_side_by_side() { # steps, in the order in which they should start
  local waiting=("$@") at niceness reported=$SECONDS
  [ $# -gt 0 ] || return 0
  say "start   $(fold -s -w 80 <<< "${waiting[*]}" | sed '1!s/^/                /')"
  while [ $((${#waiting[@]} + ${#running[@]})) -gt 0 ]; do
    for at in "${!waiting[@]}"; do
      has_free_slot "${waiting[at]}" || continue
      niceness=0
      is_computing "${waiting[at]}" && niceness=10
      start_step "${waiting[at]}" logged "$niceness"
      unset "waiting[at]"
      reported=$SECONDS
    done
    sleep 1
    forget_ended_steps
    if [ $((SECONDS - reported)) -ge 60 ] && [ ${#running[@]} -gt 0 ]; then
      say "running ${running[*]}"
      reported=$SECONDS
    fi
  done
}
