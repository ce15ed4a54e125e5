// A car at a simulated station that draws exactly what a test says, however fast the clock runs.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Company } from './network';

const readingPeriodMs = 200;

export interface PluggedCar {
  /** Sets the energy since the start, and the power. */
  draw(energyWh: number, powerW: number): void;
  unplug(): void;
}

/** Plugs in after a remote start. The car unplugs when the station stops it. */
export async function plugIn({ data }: Company, evse: string): Promise<PluggedCar> {
  const file = join(data, '../../cables', `${evse.replace('/', '.')}.json`);
  const { port } = JSON.parse(await readFile(file, 'utf8')) as { port: number };
  const socket = connect(port, '127.0.0.1');
  const lines = createInterface({ input: socket });
  const send = (line: object) => socket.writable && socket.write(`${JSON.stringify(line)}\n`);
  send({ kind: 'Plug', socPermille: 300 });
  const [answer] = await once(lines, 'line') as [string];
  if (!answer.includes('"Started"')) {
    socket.destroy();
    throw new Error(`${evse} rejected the car: ${answer}`);
  }

  let reading = { energyWh: 0, powerW: 0 };
  const timer = setInterval(() => send({ kind: 'Draw', ...reading }), readingPeriodMs).unref();
  const unplug = () => {
    clearInterval(timer);
    send({ kind: 'Unplug', energyWh: reading.energyWh });
    socket.end();
  };
  lines.on('error', () => clearInterval(timer));
  lines.on('line', (line) => line.includes('"Stop"') && unplug());
  return { draw: (energyWh, powerW) => void (reading = { energyWh, powerW }), unplug };
}
