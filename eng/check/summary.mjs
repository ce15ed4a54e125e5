// Adds up the reports of ./check, and prints the CPU times, the skips, the failures and the closing line.
// Usage: node eng/check/summary.mjs RESULTS_FOLDER [STEP]
// With a step, it prints only the failures of that step.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { formatShares } from "./cpu-shares.mjs";

/**
 * @typedef {{ name: string, status: string, message?: string, duration?: number }} Result
 * @typedef {{ results: { tests: (Result & { trace?: string })[] } }} XunitReport
 * @typedef {{ fullName: string, status: string, failureMessages: string[] }} VitestTest
 * @typedef {{ testResults: { assertionResults: VitestTest[] }[] }} VitestReport
 * @typedef {{ errors: { message: string, stack?: string }[] }} BrowserRun
 * @typedef {{ status: string, results: BrowserRun[], annotations: Record<string, string>[] }} BrowserTest
 * @typedef {{ file?: string, suites?: BrowserSuite[], specs?: { title: string, tests: BrowserTest[] }[] }} BrowserSuite
 */

const linesMax = 30;
const preparations = ["setup", "build", "coverage-report"];
const [folder, onlyStep] = process.argv.slice(2);
const files = readdirSync(folder);
const read = (/** @type {string} */ file) => readFileSync(join(folder, file), "utf8");
const linesOf = (text = "") => stripVTControlCharacters(text).split("\n").filter((line) => line.trim());

/** @type {(report: XunitReport) => Result[]} */
function fromXunit({ results }) {
  // A pending test belongs to another step: it is explicit, or this step runs only explicit tests.
  const selected = results.tests.filter(({ status }) => status !== "pending");
  return selected.map(({ name, status, duration, message = "", trace = "" }) => ({
    name, status, duration, message: `${message}\n${trace}`,
  }));
}

/** @type {(report: VitestReport) => Result[]} */
function fromVitest({ testResults }) {
  return testResults.flatMap((file) => file.assertionResults).map((test) => ({
    name: test.fullName, status: test.status, message: test.failureMessages.join("\n"),
  }));
}

/** @type {(report: BrowserSuite) => Result[]} */
function fromPlaywright({ file, suites = [], specs = [] }) {
  const own = specs.flatMap(({ title, tests }) => tests.map(({ status, results, annotations }) => ({
    name: `${file}: ${title}`,
    status: { expected: "passed", skipped: "skipped" }[status] ?? "failed",
    message: status === "skipped"
      ? annotations.find(({ type }) => type === "skip")?.description
      : results.flatMap(({ errors }) => errors).map((error) => error.stack ?? error.message).join("\n"),
  })));
  return [...own, ...suites.flatMap(fromPlaywright)];
}

/** @returns {Result[]} */
function readReport(/** @type {string} */ file) {
  if (file.endsWith(".skipped")) return [{ name: file, status: "skipped", message: read(file) }];
  try {
    if (file.endsWith(".xunit.json")) return fromXunit(JSON.parse(read(file)));
    if (file.endsWith(".vitest.json")) return fromVitest(JSON.parse(read(file)));
    if (file.endsWith(".playwright.json")) return fromPlaywright(JSON.parse(read(file)));
    return [];
  } catch (error) {
    return [{ name: `the report ${file}`, status: "failed", message: String(error) }];
  }
}

/**
 * A step counts as one test if it has no report, like the demo, or if it failed outside its tests.
 * @returns {Result[]}
 */
function readStep(/** @type {string} */ step) {
  const own = files.filter((file) => [".", "-"].some((next) => file.startsWith(step + next)));
  const tests = own.flatMap(readReport);
  const hasFailed = files.includes(`${step}.failed`);
  if (hasFailed && !tests.some(({ status }) => status === "failed")) {
    const message = linesOf(read(`${step}.log`)).slice(-linesMax).join("\n");
    return [...tests, { name: `the step ${step}`, status: "failed", message }];
  }
  if (own.some((file) => file.endsWith(".xunit.json")) && tests.length === 0) {
    const message = "No test matched. Check the filter, or add --full.";
    return [{ name: `the step ${step}`, status: "failed", message }];
  }
  if (preparations.includes(step)) return tests;
  return tests.length > 0 ? tests : [{ name: step, status: "passed" }];
}

function readCpuSeconds(/** @type {string} */ step) {
  if (preparations.includes(step) || !files.includes(`${step}.time`)) return 0;
  const [, user = 0, system = 0] = (linesOf(read(`${step}.time`)).at(-1) ?? "").split(" ").map(Number);
  return user + system;
}

function printFailures(/** @type {Result[]} */ tests) {
  for (const { name, message } of tests.filter(({ status }) => status === "failed")) {
    console.log([`\nFailed: ${name}`, ...linesOf(message).slice(0, linesMax)].join("\n  "));
  }
}

if (onlyStep) {
  printFailures(readStep(onlyStep));
  process.exit();
}

const steps = files.filter((file) => file.endsWith(".log")).map((file) => file.slice(0, -4))
  .map((name) => ({ name, cpuSeconds: readCpuSeconds(name), tests: readStep(name) }));
for (const line of formatShares(steps)) console.log(line);

const results = steps.flatMap(({ tests }) => tests);
const passed = results.filter(({ status }) => status === "passed");
const failed = results.filter(({ status }) => status === "failed");
const skipped = results.filter(({ status }) => status !== "passed" && status !== "failed");

const allowed = linesOf(readFileSync(new URL("allowed-skips.txt", import.meta.url), "utf8"));
const reasonOf = (/** @type {Result} */ { message }) => linesOf(message)[0] ?? "No reason was given.";
if (skipped.length > 0) console.log("\nSkipped:");
for (const reason of new Set(skipped.map(reasonOf).sort())) {
  const names = skipped.filter((test) => reasonOf(test) === reason).map(({ name }) => name);
  console.log(`${String(names.length).padStart(6)}  ${reason}`);
  if (process.env.TOMADA_STRICT_SKIPS && !allowed.includes(reason)) {
    const name = `eng/check/allowed-skips.txt does not list "${reason}"`;
    failed.push({ name, status: "failed", message: names.join("\n") });
  }
}

printFailures(failed);
if (failed.length > 0) console.log(`\nThe complete logs are in ${folder}`);
if (failed.length + passed.length === 0) console.log("\nEvery test was skipped.");
console.log(`\n${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`);
process.exitCode = failed.length > 0 || passed.length === 0 ? 1 : 0;
