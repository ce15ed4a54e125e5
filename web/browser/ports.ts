// Ports for listeners that are bound later, or again after a restart.
import { createSocket } from 'node:dgram';
import { once, type EventEmitter } from 'node:events';
import { createServer } from 'node:net';

// Below the ports that the system and 'tomada init' assign.
const [first, last] = [7_100, 7_999];
const host = '127.0.0.1';
const blockSize = 20;
const unused: number[] = [];

const isBound = (socket: EventEmitter) => once(socket, 'listening').then(() => true, () => false);

/** A process owns a block while it holds its first port for UDP, like Ports.cs in the C# tests. */
async function claimBlock(): Promise<number[]> {
  for (let start = first; start < last; start += blockSize) {
    const claim = createSocket('udp4').bind(start, host).unref();
    if (await isBound(claim)) {
      return Array.from({ length: blockSize - 1 }, (_, i) => start + 1 + i);
    }
    claim.close();
  }
  throw new Error(`All ports from ${first} to ${last} are reserved.`);
}

/** Returns a port that no other test gets while this process runs. */
export async function reservePort(): Promise<number> {
  for (;;) {
    const port = unused.shift();
    const probe = createServer();
    if (port === undefined) {
      unused.push(...await claimBlock());
    } else if (await isBound(probe.listen(port, host))) {
      await once(probe.close(), 'close');
      return port;
    }
  }
}
