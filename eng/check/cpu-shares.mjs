// Formats the table of each suite's CPU time for the summary of ./check.

/** @typedef {{ name: string, cpuSeconds: number, tests: { name: string, duration?: number }[] }} Step */

const sum = (/** @type {number[]} */ numbers) => numbers.reduce((total, each) => total + each, 0);

/**
 * Suites that share a process divide its CPU time by the durations of their tests.
 * @type {(step: Step) => [suite: string, seconds: number][]}
 */
function divide({ name, cpuSeconds, tests }) {
  const step = name.replace(/\.(unit|system|all)$/, "");
  const total = sum(tests.map(({ duration = 0 }) => duration));
  if (total === 0) return [[step, cpuSeconds]];
  return tests.map(({ name: test, duration = 0 }) => [
    /^Tomada\.([\w.]+?)\.Tests\./.exec(test)?.[1] ?? step,
    (cpuSeconds * duration) / total,
  ]);
}

/** @type {(steps: Step[]) => string[]} */
export function formatShares(steps) {
  /** @type {Map<string, number>} */
  const suites = new Map();
  for (const [suite, seconds] of steps.filter(({ cpuSeconds }) => cpuSeconds > 0).flatMap(divide)) {
    suites.set(suite, (suites.get(suite) ?? 0) + seconds);
  }
  const total = sum([...suites.values()]);
  if (total === 0) return [];
  const row = (/** @type {[string, number]} */ [suite, seconds]) =>
    `${seconds.toFixed(0).padStart(6)} s ${((100 * seconds) / total).toFixed(0).padStart(4)}%  ${suite}`;
  const largestFirst = [...suites].sort(([, a], [, b]) => b - a);
  return ["", "CPU time, without the build:", ...largestFirst.map(row), row(["Total", total])];
}
