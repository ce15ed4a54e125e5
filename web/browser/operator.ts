// Two companies in real time, for tests that switch a charger off. The first has one location with
// a simulated OCPP charging station, and the second reserves it.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Charger } from './charger';
import { ask, tomada } from './control';
import type { Company } from './network';
import { initNode, startAll } from './node';
import { reservePort } from './ports';
import { untilCaughtUp } from './wait';

const evse = 'br-aaa/praia-1';
const location = 'br-aaa/praia';
const tariff = 'br-aaa/dc';
const gridMs = 5 * 60_000;

const submit = (company: Company, kind: string, body: object): Promise<unknown> =>
  ask(company, '/transactions', { kind, body });

/** Publishes a location with one DC charge point, and a tariff in BRL. */
export async function publishStation(cpo: Company, kind: string, prices: object): Promise<void> {
  const key = await tomada('ocpp', 'key', 'CP-1', '--data', cpo.data);
  await submit(cpo, kind, { id: tariff, tariff: { currency: 'BRL', ...prices } });
  await submit(cpo, 'PutLocation', {
    location, name: '<b>Posto da Praia</b>', address: 'Av. Oceânica, 400', city: 'Salvador',
    timeZone: 'America/Bahia', latitudeE6: -13_010_000, longitudeE6: -38_520_000,
  });
  await submit(cpo, 'PutEvse', {
    evse, location, tariff, label: '7190*1', stationKey: key.trim(),
    connectors: [{ number: 1, standard: 'IEC_62196_T2_COMBO', powerType: 'DC', maxPowerW: 150_000 }],
  });
}

/** Connects the charging station of that charge point. */
export async function connectStation(cpo: Company): Promise<Charger> {
  const { address, name, password } = await ask(
    cpo, '/ocpp/chargers', { charger: 'CP-1', evses: [evse] },
  ) as { address: string; name: string; password: string };
  return Charger.connect(address, name, password);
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
  await first.configure({ ocpp: { listen: `127.0.0.1:${await reservePort()}` } });
  let charger: Charger | undefined;

  return {
    cpo,
    emsp: second.company,
    async reserve(aheadMs: number) {
      await untilCaughtUp(second.company, cpo);
      return reserve(second.company, aheadMs);
    },
    /** The gateway's requests to the charging station. */
    received: () => charger?.received.join('\n') ?? '',
    report: async (status: string) => charger?.report(status),
    async start() {
      await startAll([first, second]);
      const components = [{ type: 'ENERGY', priceMicros: 2_000_000, stepSize: 1 }];
      await publishStation(cpo, 'PutTariff', { elements: [{ components }] });
      charger = await connectStation(cpo);
    },
    async end() {
      charger?.close();
      await Promise.all([first.kill(), second.kill()]);
      await rm(folder, { recursive: true });
    },
  };
}
