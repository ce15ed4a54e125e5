// The explorer's pages, as a real network fills them.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { APIRequestContext, Page } from '@playwright/test';
import { ask } from './control';
import { annotate, markOf, scriptBytes } from './measure';
import { root } from './network';
import { expect, glance, looksWell, test } from './test';

const hasRead = async (page: Page) => {
  await expect(page.locator('main h1').first()).toBeVisible();
  await expect(page.getByText(/^(Reading|Lendo)…$/)).toHaveCount(0);
};

for (const view of [
  '', 'stations', 'blocks', 'transactions', 'trips', 'companies', 'consensus', 'settlements', 'evidence',
  'search?q=aratu', 'waiting', 'numbers', 'blocks/1', 'settlements/1',
]) {
  test(`page ${view || 'overview'}`, async ({ page, companies }) => {
    await looksWell(page, `${companies[0].address}/#/${view}`, hasRead);
  });
}

/** The newest of a list; cars come and go, so there will be one. */
async function newest(request: APIRequestContext, address: string, list: string): Promise<string> {
  let id = '';
  await expect.poll(async () => {
    const answer = await request.get(`${address}/v1/${list}`);
    const { items } = await answer.json() as { items: { id: string }[] };
    id = items[0]?.id ?? '';
    return id;
  }, `the newest of ${list}`).not.toBe('');
  return encodeURIComponent(id);
}

const isProven = async (page: Page) => {
  await hasRead(page);
  await expect(page.getByRole('main').getByText('✓').first()).toBeVisible();
  await expect(page.getByText(/is checking|está conferindo|could not check|pôde conferir/))
    .toHaveCount(0);
  await expect(page.getByRole('alert')).toHaveCount(0);
};

for (const [view, list] of [
  ['transactions', 'transactions?limit=1'], ['trips', 'trips?limit=1'], ['sites', 'locations'],
] as const) {
  test(`page of one of ${view}`, async ({ page, companies: [{ address }], request }) => {
    const id = await newest(request, address, list);
    await looksWell(page, `${address}/#/${view}/${id}`, isProven);
  });
}

test('page of evidence', async ({ page, companies: [{ address }] }) => {
  // Nobody lies on this network, so the guilt is that of the published vectors.
  const { vectors } = JSON.parse(await readFile(join(root, 'spec/vectors/state.json'), 'utf8')) as {
    vectors: { name: string; json: object }[];
  };
  const [guilt, whose] = ['guilt', 'guilt id']
    .map((name) => vectors.find((each) => each.name === name)?.json);
  const id = 'br-ccc.2.2.0';
  await page.route(`**/v1/evidence/${id}`, (route) =>
    route.fulfill({ json: { id, ...guilt, ...whose } }));
  await looksWell(page, `${address}/#/evidence/${id}`, async () => {
    await expect(page.getByRole('region').getByText('ENDORSE').first()).toBeVisible();
  });
});

/** Compressed, with the script that checks the node. */
const scriptBytesMax = 120_000;

test('the first load is small, and a transaction is explained down to its bytes', async ({
  page, companies: [{ address }], request,
}) => {
  await page.goto(`${address}/`);
  await expect(page.getByText(/checked the signatures of the log up to entry/)).toBeVisible();
  const bytes = await scriptBytes(page, 'the explorer');
  expect(bytes).toBeGreaterThan(0);
  expect(bytes).toBeLessThanOrEqual(scriptBytesMax);

  const ids: string[] = [];
  for (const kind of ['PutEvse', 'ProposeTrip']) {
    ids.push(await newest(request, address, `transactions?kind=${kind}&outcome=APPLIED&limit=1`));
  }
  await page.goto('about:blank');
  for (const [i, id] of ids.entries()) {
    await page.goto(`${address}/#/transactions/${id}`);
    await expect(page.getByText(id, { exact: true })).toBeVisible();
    await expect(page.getByText('checked in your browser')).toBeVisible();
    // The first is checked while the page starts, and needs the head and its signatures as well.
    annotate(
      i === 0 ? 'first row verified after it is shown' : 'next row verified after it is shown',
      await markOf(page, 'checked') - await markOf(page, 'row'), 'ms',
    );
    if (i === 0) {
      annotate('first row verified after its page is asked for', await markOf(page, 'checked'), 'ms');
    }
    await page.goto(`${address}/#/nowhere`);
    await expect(page.getByRole('heading', { name: 'No such page' })).toBeVisible();
    await page.evaluate(() => performance.clearMarks());
  }

  await page.goBack();
  const terms = page.getByRole('region', { name: 'What the words mean' }).getByRole('term');
  await expect(terms).toContainText(['Trip', 'Stop', 'Lane and number']);
  await page.getByText('Its bytes').click();
  const receipt = await request.get(`${address}/v1/transactions/${ids[1] ?? ''}/receipt?wait=10s`);
  const entry = Buffer.from(/^extra (\S+)$/m.exec(await receipt.text())?.[1] ?? '', 'base64');
  const shown = await page.locator('details code').innerText();
  expect(shown.replaceAll(' ', '')).toBe(entry.toString('hex'));
  await glance(page, 'a transaction with its bytes');
});

test('everybody sees a proposal with its votes, and the rules', async ({ page, companies }) => {
  const { company } = await ask(companies[2], '/sign-in') as { company: string };
  await ask(companies[0], '/transactions', {
    kind: 'ProposeMember',
    body: { change: { kind: 'Suspend', body: { company, reason: '<i>Only asked</i>' } } },
  });
  await looksWell(page, `${companies[0].address}/#/governance`, isProven);
  await page.getByRole('button', { name: 'EN', exact: true }).click();
  const proposal = page.getByRole('listitem').filter({ hasText: '<i>Only asked</i>' });
  await expect(proposal).toContainText(`proposed to suspend ${companies[2].name}`);
  await expect(proposal).toContainText('1 of 2 needed');
  await expect(page.getByRole('region', { name: /^The rules in force/ }))
    .toContainText(/Speed of the clock\s*600/);
});

test('who looks for a free plug finds its site on the map and in the list', async ({ page, companies }) => {
  await page.goto(`${companies[0].address}/#/stations`);
  const map = page.getByRole('group', { name: 'Map of these sites' });
  await expect(map.getByRole('button').first()).toBeVisible();
  await page.getByRole('searchbox', { name: 'Place' }).fill('pituba');
  const sites = page.getByRole('region', { name: 'Sites' }).getByRole('listitem');
  await expect(sites).toHaveCount(1);
  await expect(map.getByRole('button')).toHaveCount(1);
  await page.getByLabel('Power').selectOption('300 kW or more');
  await expect(page.getByText('No site fits.')).toBeVisible();
  // The address has what was looked for.
  await page.reload();
  await expect(page.getByText('No site fits.')).toBeVisible();
  await page.getByRole('link', { name: 'Clear' }).click();
  await page.getByRole('searchbox', { name: 'Place' }).fill('pituba');
  await map.getByRole('button').press('Enter');
  await expect(page.getByRole('heading', { name: /Pituba/ })).toBeVisible();
});

test('a state changes on the map without a reload', async ({ page, companies }) => {
  // As an owner would say it: what the others' tests do to real plugs is not ours to command.
  let status = 'AVAILABLE';
  await page.route('**/v1/locations', async (route) => {
    const answer = await route.fetch();
    const all = await answer.json() as { items: { evses: Record<string, unknown>[] }[] };
    const [site] = all.items;
    for (const evse of site?.evses ?? []) {
      Object.assign(evse, { status, statusSource: 'OWNER', statusValidUntil: undefined });
    }
    await route.fulfill({ json: { ...all, items: [site] } });
  });
  await page.goto(`${companies[0].address}/#/stations`);
  const legend = page.getByRole('main').getByRole('listitem');
  await expect(legend.filter({ hasText: /^free 1$/ })).toBeVisible();
  status = 'OUTOFORDER';
  await expect(legend.filter({ hasText: /^out of order 1$/ })).toBeVisible();
  await expect(legend.filter({ hasText: /^free/ })).toHaveCount(0);
});

test('the companies that decide are told, and how long it takes', async ({ page, companies }) => {
  await page.goto(`${companies[0].address}/#/consensus`);
  await expect(page.getByText('All 3 companies are here. One may fail and nothing stops.')).toBeVisible();
  const rows = page.getByRole('region', { name: 'Who is here' }).getByRole('row');
  await expect(rows).toHaveCount(4);
  await expect(rows.filter({ hasText: / here .* of \d+/ }).first()).toBeVisible();
  await expect(page.getByRole('rowheader', { name: '95 of 100 within' })).toBeVisible();
});
