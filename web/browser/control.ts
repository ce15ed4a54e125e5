// What a company says by its own node, as its operator's programs do.
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { environment, executable, prefix, type Company } from './network';

const run = promisify(execFile);

/** What a command of the program prints. */
export const tomada = async (...words: string[]): Promise<string> =>
  (await run(executable, [...prefix, ...words], { env: environment })).stdout;

/** Returns the origin of a running node's control API. */
export async function controlOf(company: Company): Promise<string> {
  const endpoints = JSON.parse(
    await readFile(join(company.data, 'endpoints.json'), 'utf8')) as { control: string };
  return `http://${endpoints.control}`;
}

export async function ask(company: Company, path: string, body?: object): Promise<unknown> {
  const token = await readFile(join(company.data, 'control.token'), 'utf8');
  const answer = await fetch(`${await controlOf(company)}/control/v1${path}`, {
    headers: { authorization: `Bearer ${token.trim()}` },
    ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
  });
  const text = await answer.text();
  if (!answer.ok) {
    throw new Error(`${path}: ${text}`);
  }
  return JSON.parse(text);
}

/** Votes for a speed of the ledger's clock, in a simulated network. */
export async function setClockFactor(
  members: [Company, ...Company[]], clockFactor: number,
): Promise<void> {
  const { rules } = await ask(members[0], '/rules') as { rules: { version: number } };
  const body = { rules: { ...rules, version: rules.version + 1, clockFactor } };
  await Promise.all(members.map((each) => ask(each, '/transactions', { kind: 'SetRules', body })));
}
