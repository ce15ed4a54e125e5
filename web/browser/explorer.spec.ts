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
  await expect(page.getByText(/^(Loading|Carregando)…$/)).toHaveCount(0);
};

for (const view of [
  '', 'stations', 'blocks', 'transactions', 'trips', 'companies', 'consensus', 'settlements', 'evidence',
  'search?q=aratu', 'waiting', 'numbers', 'blocks/1', 'settlements/1', 'ledger', 'prices', 'bills',
  'genesis',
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
  await expect(page.getByText(/Verifying|Verificando|could not verify|conseguiu verificar/))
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

test('the first block leads to the genesis, which every founder signed', async ({ page, companies }) => {
  await page.goto(`${companies[0].address}/#/blocks/1`);
  await expect(page.getByText('this node’s certificate of the block')).toBeVisible();
  await page.getByRole('link', { name: 'Genesis block' }).click();
  await expect(page.getByRole('list', { name: 'Founders' }).getByRole('listitem'))
    .toHaveText(companies.map(({ name }) => new RegExp(`${name}\\s*Signature\\s*[\\w+/]{64}`)));
  await expect(page.getByRole('main')).toContainText('does not verify this page or its signatures');
  await page.getByText('Initial rules').click();
  await expect(page.getByRole('term').filter({ hasText: 'Clock speed' })).toBeVisible();
});

test('an address without # opens its page, and a search names what it cannot find', async ({
  page, companies: [{ address }],
}) => {
  await page.goto(`${address}/blocks/1`);
  await expect(page.getByRole('heading', { name: 'Block 1' })).toBeVisible();
  await page.goto(`${address}/nowhere.html`);
  await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  await page.getByRole('searchbox').first().fill('abcdef012345');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Search for an older block by its number or date.')).toBeVisible();
});

test('a rejection is explained in the reader’s language', async ({ page, companies, request }) => {
  const [company] = companies;
  const body = { trip: '0'.repeat(64) };
  await ask(company, '/transactions', { kind: 'CancelTrip', body }).catch(() => null);
  const id = await newest(request, company.address, 'transactions?kind=CancelTrip&outcome=REFUSED');
  await page.goto(`${company.address}/?lang=pt#/transactions/${id}`);
  // The ledger's own sentence is a fragment in lower case.
  await expect(page.locator('dt:text-is("Motivo") + dd')).toHaveText(/^[A-Z].+ viagem.+\.$/);
});

test('an invalid address is explained in the reader’s language', async ({ page, companies, complaints }) => {
  await page.goto(`${companies[0].address}/?lang=pt#/trips/zz`);
  await expect(page.getByRole('alert')).toContainText('Este endereço tem um ID ou filtro inválido.');
  await page.goto('about:blank');
  expect(complaints.splice(0).filter((each) => !each.includes('status of 400'))).toEqual([]);
});

test('page of evidence', async ({ page, companies: [{ address }] }) => {
  // This network has no misconduct, so the evidence comes from the published vectors.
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

test('the front page starts with few files, and shares its request for the companies', async ({
  page, companies: [{ address }], request,
}) => {
  const html = await (await request.get(address)).text();
  expect(html.match(/"\/assets\//g)?.length).toBeLessThanOrEqual(12);

  let requests = 0;
  // Without a response, the page must still request the map's script.
  await page.route('**/v1/companies', () => { requests++; });
  const map = page.waitForRequest(/assets\/Map-.*\.js/);
  await page.goto(address);
  await map;
  await expect(page.getByRole('list', { name: 'Latest blocks' }).getByRole('link').first()).toBeVisible();
  expect(requests).toBe(1);
});

/** Compressed, with the script that checks the node. */
const scriptBytesMax = 150_000;

test('the first load is small, and a transaction is explained down to its bytes', async ({
  page, companies: [{ address }], request,
}) => {
  // The front page has the same script, and then loads the map.
  await page.goto(`${address}/#/ledger`);
  await expect(page.getByText(/verified the ledger’s signatures up to entry/)).toBeVisible();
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
    await expect(page.getByText('Verified in your browser')).toBeVisible();
    // The first is checked while the page starts, and needs the head and its signatures as well.
    annotate(
      i === 0 ? 'first row verified after it is shown' : 'next row verified after it is shown',
      await markOf(page, 'checked') - await markOf(page, 'row'), 'ms',
    );
    if (i === 0) {
      annotate('first row verified after its page is asked for', await markOf(page, 'checked'), 'ms');
    }
    await page.goto(`${address}/#/nowhere`);
    await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
    await page.evaluate(() => performance.clearMarks());
  }

  await page.goBack();
  const terms = page.getByRole('region', { name: 'Glossary' }).getByRole('term');
  await expect(terms).toContainText(['Trip', 'Stop', 'Stream and sequence number']);
  await page.getByText('Raw data').click();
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
  await expect(proposal).toContainText(`proposed suspending ${companies[2].name}`);
  await expect(proposal).toContainText('1 of 2 needed');
  await expect(page.getByRole('region', { name: /^Current rules/ }))
    .toContainText(/Clock speed\s*600/);
});

test('who looks for a free plug finds its site on the map and in the list', async ({ page, companies }) => {
  // Most people see the map with its animations.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(`${companies[0].address}/#/stations`);
  const map = page.getByRole('group', { name: 'Map of locations' });
  await expect(map.getByRole('button').first()).toBeVisible();
  await page.getByRole('searchbox', { name: 'Name or city' }).fill('pituba');
  const sites = page.getByRole('region', { name: 'Locations' }).getByRole('listitem');
  await expect(sites).toHaveCount(1);
  await expect(map.getByRole('button')).toHaveCount(1);
  await page.getByLabel('Power').selectOption('300 kW or more');
  await expect(page.getByText('No locations match these filters')).toBeVisible();
  // The address has what was looked for.
  await page.reload();
  await expect(page.getByText('No locations match these filters')).toBeVisible();
  // Typing before the page has noticed the click must not bring the cleared filters back.
  await page.getByRole('link', { name: 'Clear' }).evaluate((clear: HTMLElement) => {
    const search = clear.closest('form')!.querySelector('input')!;
    clear.click();
    search.value = 'pitub';
    search.dispatchEvent(new Event('input', { bubbles: true }));
  });
  await expect(page).toHaveURL(/#\/stations\?q=pitub$/);
  await map.getByRole('button').press('Enter');
  await expect(page.getByRole('heading', { name: /Pituba/ })).toBeVisible();
  await expect(map.getByRole('button')).toHaveCount(1);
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
  await expect(legend.filter({ hasText: /^Available 1$/ })).toBeVisible();
  status = 'OUTOFORDER';
  await expect(legend.filter({ hasText: /^Out of order 1$/ })).toBeVisible();
  await expect(legend.filter({ hasText: /^Available/ })).toHaveCount(0);
});

test('the companies that decide are told, and how long it takes', async ({ page, companies }) => {
  await page.goto(`${companies[0].address}/#/consensus`);
  await expect(page.getByText('All 3 companies are online. The network keeps working if 1 goes'))
    .toBeVisible();
  const rows = page.getByRole('region', { name: 'Companies' }).getByRole('row');
  await expect(rows).toHaveCount(4);
  await expect(rows.filter({ hasText: / Online .* of \d+/ }).first()).toBeVisible();
  await expect(page.getByText('95% within')).toBeVisible();
  await expect(page.getByText('In Byzantine Paxos, one company proposes')).toBeVisible();
});

test('live blocks come first, and a trip has its map and its steps', async ({ page, companies }) => {
  await page.goto(companies[0].address);
  const first = page.getByRole('main').getByRole('region').first();
  await expect(first).toContainText(/Latest blocks.*MQTT.*Byzantine Paxos/);
  const blocks = first.getByRole('listitem');
  await expect(blocks).toHaveCount(4);
  const company = `(${companies.map(({ name }) => name).join('|')})`;
  await expect(blocks.first())
    .toContainText(new RegExp(`${company} [a-z]+ .*Proposed by ${company} Signed by ${company}{2}`));
  const newestBlock = blocks.first().getByRole('link');
  await expect(newestBlock).not.toHaveText(await newestBlock.innerText());

  await page.getByRole('list', { name: 'Latest trips' }).getByRole('listitem')
    .filter({ hasText: /Confirmed|Completed/ }).first().getByRole('link').click();
  const steps = page.getByRole('list', { name: 'Steps' });
  await expect(steps.getByRole('listitem').first()).toContainText(/requested a trip.*Verified/);
  await expect(steps).toContainText(/(is|are) confirmed/);
  await page.getByRole('group', { name: 'Map of the stops' })
    .getByRole('button', { name: /^Stop 1, / }).press('Enter');
  await expect(page).toHaveURL(/#\/sites\//);
});

test('the front page shows charging, and a hidden tab closes its stream', async ({
  page, companies, request,
}) => {
  const [{ address }] = companies;
  await newest(request, address, 'cdrs?limit=1');
  const opening = page.waitForRequest(/\/v1\/events/);
  await page.goto(address);
  const main = page.getByRole('main');
  await expect(main).toContainText(/reserve and use the chargers of 3 independent companies/);
  await expect(page.getByRole('navigation').getByRole('link')).toHaveCount(6);
  await expect(page.getByRole('group', { name: 'Map of locations' })).toBeVisible();
  await expect(main.getByRole('link', { name: /Energy delivered/ })).toContainText(/[1-9]\S* kWh/);
  for (const { name } of companies) {
    await expect(page.getByRole('table', { name: 'Companies' }).getByRole('row', { name }))
      .toContainText(/R\$\d.*%/);
  }
  await expect(main).not.toContainText(/br-(aaa|bbb|ccc)|tomada audit|genesis/);
  await scriptBytes(page, 'the front page with its map');

  await opening;
  const closing = page.waitForEvent('requestfailed', (each) => each.url().includes('/v1/events'));
  const hide = (value: boolean) => page.evaluate((isHidden) => {
    Object.defineProperty(document, 'hidden', { value: isHidden, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);
  await hide(true);
  await closing;
  await Promise.all([page.waitForRequest(/\/v1\/events/), hide(false)]);

  await page.getByRole('table', { name: 'Recent charging sessions' })
    .getByRole('link').first().click();
  await isProven(page);
  await glance(page, 'a CDR');
});

test('a CDR under a demo tariff is recalculated', async ({ page, companies, request }) => {
  const [{ address }] = companies;
  const list = async (path: string) => (await (await request.get(`${address}/v1/${path}`)).json() as
    { items: { id: string; hash?: string; tariff?: string }[] }).items;
  // These have no price for time, which can be recalculated only within the window.
  const hashes = (await list('tariffs?id=br-aaa/dc,br-bbb/dc')).map((each) => each.hash);
  let id = '';
  await expect.poll(async () => {
    id = (await list('cdrs?limit=100')).find((each) => hashes.includes(each.tariff))?.id ?? '';
    return id;
  }, 'such a CDR').not.toBe('');
  await page.goto(`${address}/#/bills/${encodeURIComponent(id)}`);
  await expect(page.getByText('Your browser recalculated the total')).toBeVisible();
  await glance(page, 'a recalculated CDR');
});

test('a settlement names its companies and leads to its CDRs', async ({
  page, companies, request,
}) => {
  const [{ address }] = companies;
  interface Listed {
    id: string; state: string; period: string; settledIn?: string; home: string; owner: string;
    dispute?: string;
  }
  const list = async (path: string) =>
    (await (await request.get(`${address}/v1/${path}`)).json() as { items: Listed[] }).items;
  let settled: Listed | undefined;
  await expect.poll(async () => {
    const cdrs = (await list('cdrs?limit=100')).filter((each) => each.home !== each.owner);
    settled = cdrs.find((each) => each.settledIn);
    if (!settled && cdrs.some((each) => each.state === 'ACCEPTED')) {
      const period = Number((await list('settlements?limit=1'))[0]?.period);
      // Another test may close the period first.
      await ask(companies[0], '/transactions', { kind: 'ClosePeriod', body: { period } })
        .catch(() => null);
    }
    return settled;
  }, 'a settled CDR').toBeDefined();
  const { id = '', settledIn = '' } = settled ?? {};
  // A CDR that was lowered before netting is listed too, although only its part is settled.
  const inPeriod = (await list(`cdrs?period=${settledIn}`))
    .filter((each) => each.settledIn ?? !each.dispute);
  expect(new Set(inPeriod.map((each) => each.settledIn))).toEqual(new Set([settledIn]));

  await page.goto(`${address}/#/settlements/${settledIn}`);
  const cdr = page.getByRole('table', { name: 'Netted items' })
    .locator(`a[href$="${encodeURIComponent(id)}"]`).first();
  await expect(cdr).toBeVisible();
  await isProven(page);
  await expect(page.getByRole('main')).not.toContainText(/br-(aaa|bbb|ccc)/);
  await glance(page, 'a settlement with CDRs');
  await cdr.click();
  await expect(page.getByRole('heading', { name: 'Charge detail record (CDR)' })).toBeVisible();
});
