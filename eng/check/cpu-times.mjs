// Prints the CPU time and the elapsed time of each test class, including the processes that it starts.
// Use it to find costly tests. It needs Linux and the build of ./check.
// Usage: node eng/check/cpu-times.mjs Unit|Billing|Fuzz|System [--each-test] [XUNIT_OPTION ...]
import { spawn } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { createInterface } from "node:readline";

const ticksPerSecond = 100;
const [project, ...options] = process.argv.slice(2);

function readProcess(/** @type {string} */ id) {
  try {
    // The fields of proc_pid_stat(5) that follow the name. The times include children that have ended.
    const fields = readFileSync(`/proc/${id}/stat`, "utf8").replace(/^.*\) /s, "").split(" ").map(Number);
    return [{ id: Number(id), parent: fields[1], ticks: fields[11] + fields[12] + fields[13] + fields[14] }];
  } catch {
    return []; // The process has just ended.
  }
}

function cpuSeconds(/** @type {number | undefined} */ rootId) {
  const all = readdirSync("/proc").filter((name) => /^\d+$/.test(name)).flatMap(readProcess);
  /** @type {(some: typeof all) => number} */
  const sum = (some) =>
    some.reduce((total, { id, ticks }) => total + ticks + sum(all.filter(({ parent }) => parent === id)), 0);
  return sum(all.filter(({ id }) => id === rootId)) / ticksPerSecond;
}

// With "sync", the runner waits for a line after each message, so no time counts for the wrong class.
const assembly = `artifacts/bin/Tomada.${project}.Tests/release/Tomada.${project}.Tests.dll`;
const filters = options.filter((option) => option !== "--each-test");
const runner = spawn("dotnet", [assembly, "-automated", "sync", "-parallelMode", "none", ...filters], {
  env: { DOTNET_TieredPGO: "0", DOTNET_TC_CallCountThreshold: "1000", ...process.env },
  stdio: ["pipe", "pipe", "inherit"],
});
runner.on("exit", (code) => (process.exitCode = code ?? 1));
runner.stdin.on("error", () => {});

const start = (/** @type {string} */ name) => ({ name, cpu: cpuSeconds(runner.pid), ms: performance.now() });
function print(/** @type {ReturnType<typeof start>} */ { name, cpu, ms }) {
  const times = [cpuSeconds(runner.pid) - cpu, (performance.now() - ms) / 1000];
  console.log([...times.map((seconds) => seconds.toFixed(1)), name].join("\t"));
}

console.log("CPU s\tWall s\tName");
let testClass = start(project);
let method = testClass;
for await (const line of createInterface({ input: runner.stdout })) {
  if (!line.startsWith('{"$type"')) continue;
  const message = JSON.parse(line);
  if (message.$type === "test-class-starting") testClass = start(message.TestClassName);
  if (message.$type === "test-class-finished") print(testClass);
  if (message.$type === "test-method-starting") method = start(`  ${testClass.name}.${message.MethodName}`);
  if (message.$type === "test-method-finished" && options.includes("--each-test")) print(method);
  if (message.$type === "test-failed") {
    console.error(`failed:${method.name}\n${[...message.Messages, ...message.StackTraces].join("\n")}`);
  }
  runner.stdin.write("\n");
}
