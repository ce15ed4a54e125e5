// Three companies whose nodes are processes of their own, for tests that kill one. They have no
// stations and no cars.
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { Liar } from './liar';
import { environment, executable, prefix, type Company } from './network';

const run = promisify(execFile);
const names = ['Aratu', 'Bandeirante', 'Caju'] as const;

class NodeProcess {
  private running: ChildProcess | null = null;

  constructor(readonly company: Company) {}

  readonly start = (): void => {
    this.running = spawn(executable, [...prefix, 'node', '--data', this.company.data], {
      env: environment, stdio: 'ignore',
    });
  };

  /** As a machine that loses its power. */
  async kill(): Promise<void> {
    const { running } = this;
    this.running = null;
    if (running !== null && running.exitCode === null && running.signalCode === null) {
      const gone = once(running, 'exit');
      running.kill('SIGKILL');
      await gone;
    }
  }
}

export interface Trio {
  nodes: [NodeProcess, NodeProcess, NodeProcess];
  /** What the second company shows to whoever comes from outside. */
  liar: Liar;
  end(): Promise<void>;
}

export async function initNode(
  folder: string, name: string, i: number, ...options: string[]
): Promise<NodeProcess> {
  const data = join(folder, name);
  await run(executable, [
    ...prefix, 'init', '--data', data, '--company', `br-${'abc'.charAt(i).repeat(3)}`,
    '--name', name, '--network', basename(folder), '--code', basename(folder), ...options,
  ], { env: environment });
  const { http } = JSON.parse(await readFile(join(data, 'tomada.json'), 'utf8')) as {
    http: { listen: string };
  };
  return new NodeProcess({ name, data, address: `http://${http.listen}` });
}

/** They found their network meanwhile. */
export async function startTrio(): Promise<Trio> {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-trio-'));
  const nodes = await Promise.all(
    names.map((name, i) => initNode(folder, name, i))) as Trio['nodes'];
  const liar = await Liar.before(nodes[1].company);
  const file = join(nodes[1].company.data, 'tomada.json');
  const config = JSON.parse(await readFile(file, 'utf8')) as object;
  await writeFile(file, JSON.stringify({ ...config, page: liar.address }));
  nodes.forEach((node) => node.start());
  const end = async () => {
    await Promise.all([...nodes.map((node) => node.kill()), liar.end()]);
    await rm(folder, { recursive: true });
  };
  return { nodes, liar, end };
}
