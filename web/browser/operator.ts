// Two companies in real time, for tests that switch a charger off. The first has one location with
// a simulated OCPP charging station, and the second reserves it.
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { Charger } from './charger';
import { ask, tomada } from './control';
import type { Company } from './network';
import { initNode } from './trio';

const evse = 'br-aaa/praia-1';
const location = 'br-aaa/praia';
const tariff = 'br-aaa/dc';
const gridMs = 5 * 60_000;

const submit = (company: Company, kind: string, body: object): Promise<unknown> =>
  ask(company, '/transactions', { kind, body });

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function publish(cpo: Company): Promise<void> {
  const components = [{ type: 'ENERGY', priceMicros: 2_000_000, stepSize: 1 }];
  const key = await tomada('ocpp', 'key', 'CP-1', '--data', cpo.data);
  await expect(() => submit(
    cpo, 'PutTariff', { id: tariff, tariff: { currency: 'BRL', elements: [{ components }] } },
  )).toPass();
  await submit(cpo, 'PutLocation', {
    location, name: '<b>Posto da Praia</b>', address: 'Av. Oceânica, 400', city: 'Salvador',
    timeZone: 'America/Bahia', latitudeE6: -13_010_000, longitudeE6: -38_520_000,
  });
  await submit(cpo, 'PutEvse', {
    evse, location, tariff, label: '7190*1', stationKey: key.trim(),
    connectors: [{ number: 1, standard: 'IEC_62196_T2_COMBO', powerType: 'DC', maxPowerW: 150_000 }],
  });
}

/** Reserves 20 kWh at R$2.00 for half an hour. Throws if the ledger rejects it. */
async function reserve(emsp: Company, aheadMs: number): Promise<string> {
  const { items } = await (await fetch(`${emsp.address}/v1/tariffs`)).json() as {
    items: { hash: string }[];
  };
  const fromMs = Math.ceil((Date.now() + aheadMs) / gridMs) * gridMs;
  const [from, until] = [fromMs, fromMs + 6 * gridMs].map((ms) => new Date(ms).toISOString());
  const { id } = await submit(emsp, 'ProposeTrip', {
    driver: '1'.repeat(64), priority: 'NORMAL', decideWithinMs: 60_000,
    legs: [{
      evse, window: { from, until }, energyWh: 20_000, tariff: items[0]?.hash,
      priceCap: { amount: 6_000, currency: 'BRL' }, secretHash: '2'.repeat(64),
    }],
  }) as { id: string };
  return id;
}

export async function startOperator() {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-operator-'));
  const [first, second] = await Promise.all([
    initNode(folder, 'Aratu', 0, '--founders', '2'), initNode(folder, 'Baobá', 1, '--founders', '2'),
  ]);
  const cpo = first.company;
  const file = join(cpo.data, 'tomada.json');
  const config = JSON.parse(await readFile(file, 'utf8')) as object;
  await writeFile(
    file, JSON.stringify({ ...config, ocpp: { listen: `127.0.0.1:${await freePort()}` } }));
  let charger: Charger | undefined;

  return {
    cpo,
    emsp: second.company,
    reserve: (aheadMs: number) => reserve(second.company, aheadMs),
    /** The gateway's requests to the charging station. */
    received: () => charger?.received.join('\n') ?? '',
    report: async (status: string) => charger?.report(status),
    async start() {
      first.start();
      second.start();
      await publish(cpo);
      await expect(() => ask(cpo, '/evses')).toPass();
      const { address, name, password } = await ask(
        cpo, '/ocpp/chargers', { charger: 'CP-1', evses: [evse] },
      ) as { address: string; name: string; password: string };
      await expect(async () => {
        charger = await Charger.connect(address, name, password);
      }).toPass();
    },
    async end() {
      charger?.close();
      await Promise.all([first.kill(), second.kill()]);
      await rm(folder, { recursive: true });
    },
  };
}
