// Starts the shared network when the first test requests it, and ends it after the last test. Its
// cars never stop, so it would cost CPU time beside the tests that have their own nodes.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkVariable } from './chromium';
import { startNetwork, type Company, type Network } from './network';
import { untilReady } from './wait';

export default async function setup(): Promise<() => Promise<void>> {
  let network: Promise<Network> | undefined;
  let ready: Promise<Company[]> | undefined;
  async function start(): Promise<Company[]> {
    network = startNetwork();
    const { companies } = await network;
    await Promise.all(companies.map((company) => untilReady(company)));
    return companies;
  }

  const server = createServer((_, response) => {
    response.setHeader('connection', 'close');
    (ready ??= start()).then(
      (companies) => response.end(JSON.stringify(companies)),
      (error: unknown) => response.writeHead(500).end(String(error)));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  process.env[networkVariable] = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return async () => {
    server.close();
    // The tests have already reported a failed start.
    await network?.then((started) => started.end(), () => {});
  };
}
