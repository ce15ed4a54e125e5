// Adds up the reports of ./check, lists skips by reason, shows each failure, and prints the closing line.
// Usage: node eng/check/summary.mjs RESULTS_FOLDER
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";

/**
 * @typedef {{ name: string, status: string, message?: string }} Result
 * @typedef {{ results: { tests: (Result & { trace?: string })[] } }} XunitReport
 * @typedef {{ fullName: string, status: string, failureMessages: string[] }} VitestTest
 * @typedef {{ testResults: { assertionResults: VitestTest[] }[] }} VitestReport
 * @typedef {{ errors: { message: string, stack?: string }[] }} BrowserRun
 * @typedef {{ status: string, results: BrowserRun[], annotations: Record<string, string>[] }} BrowserTest
 * @typedef {{ file?: string, suites?: BrowserSuite[], specs?: { title: string, tests: BrowserTest[] }[] }} BrowserSuite
 */

const linesMax = 30;
const folder = process.argv[2];
const files = readdirSync(folder);
const read = (/** @type {string} */ file) => readFileSync(join(folder, file), "utf8");
const linesOf = (text = "") => stripVTControlCharacters(text).split("\n").filter((line) => line.trim());

/** @type {(report: XunitReport) => Result[]} */
function fromXunit({ results }) {
  return results.tests.map(({ name, status, message = "", trace = "" }) => ({
    name, status, message: `${message}\n${trace}`,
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
  const tests = files.filter((file) => [".", "-"].some((next) => file.startsWith(step + next))).flatMap(readReport);
  const hasFailed = files.includes(`${step}.failed`);
  if (hasFailed && !tests.some(({ status }) => status === "failed")) {
    const message = linesOf(read(`${step}.log`)).slice(-linesMax).join("\n");
    return [...tests, { name: `the step ${step}`, status: "failed", message }];
  }
  if (files.includes(`${step}.xunit.json`) && tests.length === 0) {
    const message = "No test matched. Check the filter, or add --full.";
    return [{ name: `the step ${step}`, status: "failed", message }];
  }
  if (["setup", "build", "coverage-report"].includes(step)) return tests;
  return tests.length > 0 ? tests : [{ name: step, status: "passed" }];
}

const results = files.filter((file) => file.endsWith(".log")).flatMap((file) => readStep(file.slice(0, -4)));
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

for (const { name, message } of failed) {
  console.log([`\nFailed: ${name}`, ...linesOf(message).slice(0, linesMax)].join("\n  "));
}
if (failed.length > 0) console.log(`\nThe complete logs are in ${folder}`);
if (failed.length + passed.length === 0) console.log("\nEvery test was skipped.");
console.log(`\n${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`);
process.exitCode = failed.length > 0 || passed.length === 0 ? 1 : 0;
