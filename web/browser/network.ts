// One real network for all tests: three companies with stations and cars on this machine.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export interface Company {
  name: string;
  /** Of its public page, without a path. */
  address: string;
  /** Its node's data directory: for every command that takes --data. */
  data: string;
}

export const root = join(import.meta.dirname, '../..');
const program = process.env.TOMADA_BROWSER_PROGRAM
  ?? join(root, 'artifacts/bin/Tomada.Cli/release/tomada.dll');
const isAssembly = program.endsWith('.dll');

/** The executable to start, and the words that come before a command. */
export const executable = isAssembly ? 'dotnet' : program;
export const prefix = isAssembly ? [program] : [];

/** How much faster the ledger clock runs: a charge of half an hour takes three seconds. */
const factor = 600;
/** Below a test's limit, so that a failed start is reported with its cause. */
export const startLimitMs = 120_000;
const endLimitMs = 20_000;
const said = /^\s+(.+?)\s+(http:\/\/[\d.:]+)\/\s+--data (.+)$/;

// As ./tomada starts it: nothing stays behind in the temporary folder.
export const environment = { ...process.env, DOTNET_EnableDiagnostics: '0' };

export const hasEnded = (running: ChildProcess): boolean =>
  running.exitCode !== null || running.signalCode !== null;

/** Ends a process that we started, and waits until it is gone. */
export async function end(running: ChildProcess): Promise<void> {
  if (hasEnded(running)) {
    return;
  }
  const gone = once(running, 'exit');
  running.kill('SIGTERM');
  const timer = setTimeout(() => running.kill('SIGKILL'), endLimitMs);
  await gone;
  clearTimeout(timer);
}

export interface Network {
  companies: Company[];
  end(): Promise<void>;
}

/** Answers when all three have stations that can be reserved. */
export async function startNetwork(): Promise<Network> {
  if (!existsSync(program)) {
    throw new Error(`${program} is missing; './tomada --version' builds it.`);
  }
  const running = spawn(executable, [...prefix, 'play', '--factor', String(factor)], {
    env: environment,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const timer = setTimeout(() => running.kill('SIGTERM'), startLimitMs);
  const lines: string[] = [];
  const companies: Company[] = [];
  for await (const line of createInterface({ input: running.stdout })) {
    lines.push(line);
    const [, name, address, data] = said.exec(line) ?? [];
    if (name !== undefined && address !== undefined && data !== undefined) {
      companies.push({ name, address, data });
    }
    if (companies.length === 3) {
      clearTimeout(timer);
      // What it goes on to say is read by nobody, and must not fill the pipe.
      running.stdout.resume();
      return { companies, end: () => end(running) };
    }
  }
  clearTimeout(timer);
  throw new Error(`'tomada play' ended before its network was up:\n${lines.join('\n')}`);
}
