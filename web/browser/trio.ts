// Three companies whose nodes are processes of their own, for tests that kill one. They have no
// stations and no cars.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Liar } from './liar';
import { initNode, type NodeProcess } from './node';

const names = ['Aratu', 'Bandeirante', 'Caju'] as const;

export interface Trio {
  nodes: [NodeProcess, NodeProcess, NodeProcess];
  /** What the second company shows to whoever comes from outside. */
  liar: Liar;
  end(): Promise<void>;
}

/** Creates the nodes without starting them. */
export async function initTrio(): Promise<Trio> {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-trio-'));
  const nodes = await Promise.all(
    names.map((name, i) => initNode(folder, name, i))) as Trio['nodes'];
  const liar = await Liar.before(nodes[1].company);
  await nodes[1].configure({ page: liar.address });
  const end = async () => {
    await Promise.all([...nodes.map((node) => node.kill()), liar.end()]);
    await rm(folder, { recursive: true });
  };
  return { nodes, liar, end };
}
