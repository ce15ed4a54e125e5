// The explorer follows a quiet node, and the offline verifier accepts the files that it offers.
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Page } from '@playwright/test';
import { ask, tomada } from './control';
import { endorseTwoBlocks } from './liar';
import { initNode, type NodeProcess } from './node';
import { button } from './phone';
import { expect, test } from './test';

// The tests share one node, and each expects its own block to be the newest.
test.describe.configure({ mode: 'default' });

let folder: string;
let node: NodeProcess;

test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tomada-proofs-'));
  node = await initNode(folder, 'Aratu', 0, '--founders', '1');
  await node.start();
});

test.afterAll(async () => {
  await node.kill();
  await rm(folder, { recursive: true });
});

const open = (page: Page, view: string) => page.goto(`${node.company.address}/#/${view}`);
const linkTo = (page: Page, view: string) => page.locator(`a[href="#/${view}"]`).first();
const shows = (page: Page, text: string) => expect(page.getByText(text).first()).toBeVisible();
const read = async (path: string) => (await fetch(node.company.address + path)).text();

const addBlock = async () => await ask(node.company, '/transactions', {
  kind: 'PutLocation',
  body: {
    location: 'br-aaa/posto', name: 'Posto Salvador', address: 'BR-324', city: 'Salvador',
    latitudeE6: -12_971_111, longitudeE6: -38_510_833, timeZone: 'America/Bahia',
  },
}) as { id: string; height: number };

/** Saves a file under the name that the page suggests, and returns its path. */
async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'), page.getByRole('link', { name, exact: true }).first().click(),
  ]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

test('a new block appears, and its receipt arrives later and verifies offline', async ({ page }) => {
  const before = await addBlock();
  await open(page, 'blocks');
  await expect(linkTo(page, `blocks/${before.height}`)).toBeVisible();
  await expect(page.getByText('Live', { exact: true }).first()).toBeVisible();
  const { id, height } = await addBlock();
  await expect(linkTo(page, `blocks/${height}`)).toBeVisible();

  let isCosigned = false;
  await page.route('**/receipt', (route) => isCosigned
    ? route.continue()
    : route.fulfill({ status: 202, headers: { 'retry-after': '1' }, json: { state: 'PENDING' } }));
  await open(page, 'transactions');
  await linkTo(page, `transactions/${id}`).click();
  await shows(page, 'The proof appears when enough companies have signed.');
  await shows(page, 'PutLocation');
  isCosigned = true;
  await shows(page, '1 of 1 company. Required: 1.');

  const receipt = await download(page, 'Receipt');
  const policy = await download(page, 'Signing policy');
  expect(basename(policy)).toBe('policy.txt');
  await shows(page, `tomada audit verify-receipt ${basename(receipt)} --policy policy.txt`);
  const verdict = await tomada('audit', 'verify-receipt', receipt, '--policy', policy);
  const [, index = '?'] = /passed: the entry is in the log \(index (\d+)/.exec(verdict) ?? [];
  expect(basename(receipt), verdict).toBe(`${index}.tlog-proof`);

  await button(page, 'PT').click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'pt-BR');
  await expect(page.getByRole('link', { name: 'Transações' }).first()).toBeVisible();
  await shows(page, 'Prova de inclusão');
  await shows(page, '1 de 1 empresa. Mínimo: 1.');
});

test('the ledger page follows the latest checkpoint, which verifies offline', async ({ page }) => {
  await open(page, 'ledger');
  const card = page.getByRole('region', { name: 'Latest checkpoint' });
  await expect(card).toContainText('1 of 1 company');
  // The card also loads again when the event stream opens, which could show the first block.
  for (let i = 0; i < 2; i++) {
    await read(`/v1/transactions/${(await addBlock()).id}/receipt?wait=10s`);
    // The node may add a block of its own, so the checkpoint is read each time.
    await expect.poll(async () => {
      const [, , root = ''] = (await read('/checkpoint')).split('\n');
      return card.getByText(Buffer.from(root, 'base64').toString('hex'), { exact: true }).count();
    }, 'the latest root is shown').toBe(1);
  }

  const checkpoint = await download(page, 'Checkpoint');
  const policy = await download(page, 'Signing policy');
  expect(basename(checkpoint)).toBe('checkpoint.txt');
  expect(await tomada('audit', 'verify-checkpoint', checkpoint, '--policy', policy))
    .toContain('passed: ');
  for (const tile of ['Latest hashes', 'Latest entries']) {
    expect((await stat(await download(page, tile))).size, tile).toBeGreaterThan(0);
  }
});

test('a company that equivocates is marked, and the evidence verifies offline', async ({ page }) => {
  await open(page, 'evidence');
  await shows(page, 'Nobody has reported conflicting signatures.');
  await button(page, 'PT').click();
  await shows(page, 'Outros tipos de irregularidade não podem ser');
  await button(page, 'EN').click();
  await shows(page, 'Other kinds of misconduct cannot be proven');

  const { height } = await addBlock();
  const evidence = await endorseTwoBlocks(node.company, height);
  await ask(node.company, '/transactions', { kind: 'ReportEquivocation', body: { evidence } });
  await shows(page, 'endorsed two different blocks in ballot 0.');
  const file = await download(page, 'Download the evidence');
  expect(basename(file)).toBe(`evidence-br-aaa.2.${height}.0.json`);
  await shows(page, `tomada audit evidence ${basename(file)}`);
  expect(await tomada('audit', 'evidence', file)).toContain('proven faulty: br-aaa;');

  await open(page, 'ledger');
  await expect(page.getByRole('heading', { name: 'Latest checkpoint' })).toBeVisible();
  await shows(page, 'Misconduct proven');
  await open(page, 'companies');
  await button(page, 'PT').click();
  await page.getByText('Irregularidade comprovada').first().click();
  await shows(page, 'endossou dois blocos diferentes na rodada 0.');
  await shows(page, 'As mensagens conflitantes');
});
