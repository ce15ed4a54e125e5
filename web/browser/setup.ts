// Starts the network before the first test, and ends it after the last.
import { existsSync } from 'node:fs';
import { chromium, networkVariable } from './chromium';
import { startNetwork } from './network';
import { untilReady } from './wait';

export default async function setup(): Promise<() => Promise<void>> {
  if (!existsSync(chromium)) {
    return async () => {};
  }
  const network = await startNetwork();
  try {
    await Promise.all(network.companies.map((company) => untilReady(company)));
  } catch (error) {
    await network.end();
    throw error;
  }
  process.env[networkVariable] = JSON.stringify(network.companies);
  return () => network.end();
}
