// Waits for conditions outside a page. They only read, and never repeat an action.
import { expect } from '@playwright/test';
import { ask, controlOf } from './control';
import { startLimitMs, type Company } from './network';

const intervals = [100, 250];

/** Returns "ok", or why a URL cannot be read. */
async function probe(url: string): Promise<string> {
  const response = await fetch(url);
  const text = await response.text();
  return response.ok ? 'ok' : `${url}: ${response.status} ${text}`;
}

/**
 * Waits until a node serves everything that the apps read. A new network passes /readyz before it
 * has its first checkpoint, for which a page would get status 503. `check` throws to end the wait.
 */
export async function untilReady(company: Company, check = () => {}): Promise<void> {
  const probes = [
    async () => probe(`${await controlOf(company)}/readyz`),
    () => probe(`${company.address}/readyz`),
    () => probe(`${company.address}/checkpoint`),
  ];
  for (const each of probes) {
    await expect.poll(() => {
      check();
      return each().catch(String);
    }, { message: `${company.name} is ready`, timeout: startLimitMs, intervals }).toBe('ok');
  }
}

/** Waits until a node has applied every block that another one has now. */
export async function untilCaughtUp(company: Company, source: Company): Promise<void> {
  const heightOf = async (each: Company) =>
    (await ask(each, '/status') as { height: number }).height;
  await expect.poll(() => heightOf(company), { message: `${company.name} catches up`, intervals })
    .toBeGreaterThanOrEqual(await heightOf(source));
}

/**
 * Waits until a gateway has read a new charging station from its file. A request without a
 * WebSocket upgrade then gets status 400 instead of 404.
 */
export async function untilGatewayServes(url: string): Promise<void> {
  await expect.poll(
    () => fetch(url.replace(/^ws/, 'http')).then(({ status }) => status, String),
    { message: `the gateway serves ${url}`, intervals },
  ).toBe(400);
}
