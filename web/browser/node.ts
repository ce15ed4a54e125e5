// The one way for a test to create, start and restart a node of its own.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { tomada } from './control';
import { environment, executable, hasEnded, prefix, type Company } from './network';
import { reservePort } from './ports';
import { untilReady } from './wait';

const logLengthMax = 4_000;

export class NodeProcess {
  private running: ChildProcess | null = null;

  /** `control` is the origin of the control API and the staff app. */
  constructor(readonly company: Company, readonly control: string) {}

  /** Replaces top-level settings in tomada.json. They apply from the next start. */
  async configure(settings: object): Promise<void> {
    const file = join(this.company.data, 'tomada.json');
    const config = JSON.parse(await readFile(file, 'utf8')) as object;
    await writeFile(file, JSON.stringify({ ...config, ...settings }));
  }

  /** Starts or restarts the node, and returns when it is ready. */
  async start(): Promise<void> {
    await this.kill();
    const running = spawn(executable, [...prefix, 'node', '--data', this.company.data], {
      env: environment, stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.running = running;
    let log = '';
    for (const output of [running.stdout, running.stderr]) {
      output.on('data', (text: Buffer) => (log = (log + text.toString()).slice(-logLengthMax)));
    }
    await untilReady(this.company, () => {
      if (hasEnded(running)) {
        throw new Error(`The node of ${this.company.name} exited before it was ready:\n${log}`);
      }
    });
  }

  /** Ends the process without a shutdown, like a power failure. */
  async kill(): Promise<void> {
    const { running } = this;
    this.running = null;
    if (running !== null && !hasEnded(running)) {
      const gone = once(running, 'exit');
      running.kill('SIGKILL');
      await gone;
    }
  }
}

/** Starts founders together, because none of them is ready without the others. */
export async function startAll(nodes: NodeProcess[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.start()));
}

/** Creates the data directory of company number `i` in the network of a folder. */
export async function initNode(
  folder: string, name: string, i: number, ...options: string[]
): Promise<NodeProcess> {
  const data = join(folder, name);
  const listener = async () => `127.0.0.1:${await reservePort()}`;
  const [http, control] = [await listener(), await listener()];
  await tomada(
    'init', '--data', data, '--company', `br-${'abc'.charAt(i).repeat(3)}`, '--name', name,
    '--network', basename(folder), '--code', basename(folder), '--http', http, '--control', control,
    '--peer', await listener(), '--mqtt', await listener(), ...options);
  return new NodeProcess({ name, data, address: `http://${http}` }, `http://${control}`);
}
