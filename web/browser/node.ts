// The one way for a test to create, start and restart a node of its own.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect } from '@playwright/test';
import { tomada } from './control';
import { environment, executable, hasEnded, prefix, startLimitMs, type Company } from './network';
import { reservePort } from './ports';
import { untilReady } from './wait';

const logLengthMax = 4_000;

export class NodeProcess {
  private running: ChildProcess | null = null;

  /** `control` is the origin of the staff app. `listeners` are the options that set the ports. */
  constructor(readonly company: Company, readonly control: string, readonly listeners: string[]) {}

  /** Replaces top-level settings in tomada.json. They apply from the next start. */
  async configure(settings: object): Promise<void> {
    const file = join(this.company.data, 'tomada.json');
    const config = JSON.parse(await readFile(file, 'utf8')) as object;
    await writeFile(file, JSON.stringify({ ...config, ...settings }));
  }

  /** Starts or restarts the node, and returns when it is ready. */
  async start(): Promise<void> {
    const { check } = await this.launch('node');
    await untilReady(this.company, check);
  }

  /** Runs `tomada start`, and returns its link for the set-up. */
  async startWithLink(...options: string[]): Promise<string> {
    const { check, log } = await this.launch('start', ...this.listeners, ...options);
    const link = () => /http\S+#\w+=[0-9a-f]{64}/.exec(log())?.[0] ?? '';
    await expect.poll(() => {
      check();
      return link();
    }, { timeout: startLimitMs, intervals: [100] }).not.toBe('');
    return link();
  }

  /** Runs `tomada start` after the set-up, and returns its log when the node is ready. */
  async startAgain(): Promise<string> {
    const { check, log } = await this.launch('start');
    await untilReady(this.company, check);
    return log();
  }

  private async launch(...words: string[]) {
    await this.kill();
    const running = spawn(executable, [...prefix, ...words, '--data', this.company.data], {
      env: environment, stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.running = running;
    let log = '';
    for (const output of [running.stdout, running.stderr]) {
      output.on('data', (text: Buffer) => (log = (log + text.toString()).slice(-logLengthMax)));
    }
    const check = () => {
      if (hasEnded(running)) {
        throw new Error(`The node of ${this.company.name} exited before it was ready:\n${log}`);
      }
    };
    return { check, log: () => log };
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

const listener = async () => `127.0.0.1:${await reservePort()}`;

/** Reserves the ports of a node whose data directory does not exist yet. */
export async function newNode(folder: string, name: string): Promise<NodeProcess> {
  const [http, control] = [await listener(), await listener()];
  return new NodeProcess(
    { name, data: join(folder, name), address: `http://${http}` }, `http://${control}`,
    ['--http', http, '--control', control, '--mqtt', await listener(), '--peer', await listener()]);
}

/** Creates the data directory of company number `i` in the network of a folder. */
export async function initNode(
  folder: string, name: string, i: number, ...options: string[]
): Promise<NodeProcess> {
  const node = await newNode(folder, name);
  await tomada(
    'init', '--data', node.company.data, '--company', `br-${'abc'.charAt(i).repeat(3)}`,
    '--name', name, '--network', basename(folder), '--code', basename(folder),
    ...node.listeners, ...options);
  return node;
}
