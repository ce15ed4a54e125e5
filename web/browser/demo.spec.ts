// A visit to 'tomada demo'. The long check adds every button, a driver's trip, and an invoice.
import { spawn } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Locator, Page } from '@playwright/test';
import { end, environment, executable, prefix } from './network';
import { button, choose, dialog, heading, review, tab } from './phone';
import { expect as usualExpect, isLong, looksWellNow, test, useLanguage } from './test';

// An action of the demo may take two minutes before it reports a failure.
const actionLimitMs = 150_000;
/** The whole visit takes about five minutes on an idle machine. */
const visitLimitMs = 1_500_000;
const expect = usualExpect.configure({ timeout: actionLimitMs });

const addedChecks = ['trip-without-leader', 'leader-caught-up', 'tampering-detected'];

/** These results are only measurements, which the page does not list. */
const measurements = ['first-block', 'consensus-p95', 'node-memory', 'total-time'];

/** Programs look these results up in the file of --json. */
const releasedChecks = [
  'discovery', 'handshake', 'genesis', 'first-block', 'stations-online', 'route-across-owners',
  'atomic-reservation', 'stations-acknowledged', 'all-or-nothing-on-refusal', 'waiting-list',
  'trip-p95', 'leg-replaced', 'station-state-over-mqtt', 'sessions', 'charge-now', 'cdrs',
  'dispute-decided', 'settlement-sums-to-zero', 'late-payment', 'bank-mistakes',
  'payments-confirmed', 'state-roots-equal', 'audit-complete', 'audit-verified', 'consensus-p95',
  'node-memory', 'total-time',
];

/** What a stranger must see on the page that a check links to. No other check has a link. */
const claims: Record<string, RegExp[]> = {
  'All three sign the same genesis block': [
    /Genesis block.+signed by all 3 founders/, /Aratu Energia Signature.+Baobá Recarga Signature.+Caju Mobilidade Signature/,
  ],
  'Alice’s route needs all three companies': [/Operator Aratu.+Operator Baobá.+Operator Caju/],
  'One transaction reserves all her stops': [/requested a trip with 3 stops.+The trip is confirmed/],
  'Bruno loses one stop, and so gets none': [
    /rejected because the time is already reserved/, /Stop 1 .+ Released.+Stop 2 .+ Released.+Stop 3 .+ Released/,
  ],
  'A canceled stop goes to the waiting list': [/the trip is on the waiting list.+The trip is confirmed/],
  'A broken charger is replaced': [/Not honored.+because the charge point is out of order.+Replaced by the trip.+Penalty/],
  'Alice’s sessions are on the blockchain': [/(Session Completed.+?kWh.+){3}/],
  'Bruno charges without a reservation': [/company Baobá Recarga Operator Caju Mobilidade.+Ad hoc session/],
  'Each bill is within its reserved price': [/(Maximum cost R\$.+?CDR R\$.+){3}/],
  'The third company decides a dispute': [/Disputed by Aratu Energia.+Votes Caju Mobilidade: credit/],
  'The netted balances add up to zero': [/Aratu Energia -R\$.+The balances add up to R\$0\.00/],
  'Each payee confirms its payment': [/(R\$[\d.]+ Confirmed.+){2}/],
};

/** These checks show amounts of money, which their pages must show too. */
const amountsOnPage = /^(A broken|Bruno charges|The third|The netted)/;

const company = (page: Page, name: string) => page.getByRole('listitem', { name });
const outcome = (page: Page) => page.locator('.outcome:has(.note)');
const result = (page: Page) => outcome(page).locator('p').first();
const checks = (page: Page) => page.getByRole('region', { name: /^(Checks|Verificações)/ });
const blocks = (page: Page) => page.getByRole('region', { name: /^Blocks/ }).getByRole('listitem');

const priceIn = (text: string) => Number(/R\$([\d.]+)/.exec(text)?.[1]);

async function press(page: Page, name: string, sentence: RegExp): Promise<void> {
  await button(page, name).click();
  await expect(result(page)).toHaveText(sentence);
}

async function openTab(page: Page, link: Locator): Promise<Page> {
  const opened = page.context().waitForEvent('page');
  await link.click();
  return opened;
}

/** Opens a link to the explorer, and looks for a claim there. */
async function follow(page: Page, link: Locator, shown: (RegExp | string)[]): Promise<void> {
  const explorer = await openTab(page, link);
  const text = async () => (await explorer.getByRole('main').innerText()).replace(/\s+/g, ' ');
  for (const each of shown) {
    await expect.poll(text).toMatch(each);
  }
  await explorer.close();
}

async function read<T>(page: Page, path: string): Promise<T> {
  return await (await page.request.get(new URL(path, page.url()).href)).json() as T;
}

/** Lists why the ledger has rejected transactions, oldest first. */
async function rejections(page: Page): Promise<string[]> {
  const { items } =
    await read<{ items: { outcome: { code: string } }[] }>(page, '/v1/transactions?outcome=REFUSED');
  return items.map((each) => each.outcome.code).reverse();
}

async function clockOf(page: Page, link: string): Promise<{ now: string; factor: number }> {
  const response = await page.request.get(new URL('/v1/network', link).href);
  return (await response.json() as { clock: { now: string; factor: number } }).clock;
}

async function checkAccess(page: Page, link: string): Promise<void> {
  const { origin, search } = new URL(link);
  for (const query of ['', '?key=', `${search}0`]) {
    expect((await page.request.post(`${origin}/demo/actions/race${query}`)).status()).toBe(403);
    for (const path of ['state', 'driver', 'staff/br-aaa']) {
      expect((await page.request.get(`${origin}/demo/${path}${query}`)).status()).toBe(403);
    }
  }
  expect((await page.request.post(`${origin}/demo/actions/stop/x${search}`)).status()).toBe(404);
  const node = new URL((await page.request.get(`${origin}/v1/network`)).url()).origin;
  for (const path of ['/demo', '/demo.html', '/demo/state']) {
    expect((await page.request.get(`${node}${path}${search}`)).status()).toBe(404);
  }
}

async function watchTraffic(page: Page): Promise<void> {
  await expect(page.getByRole('img', { name: /^Caio: Driving/ })).toBeVisible();
  const car = page.getByRole('img', { name: /^Caio: / });
  const before = await car.boundingBox();
  await expect.poll(async () => (await car.boundingBox())?.y).not.toBe(before?.y);
  await expect(page.getByText('Paxos leader')).toHaveCount(1);
  await expect(blocks(page).filter({ hasText: /routine blocks/ }).first()).toBeVisible();
  await expect(page.getByRole('img', { name: /^Messias.+Caju Mobilidade: / })).toBeVisible();

  // The checks have caused these two: Bruno's trip, and a reservation while a payment was overdue.
  await expect(page.getByRole('region', { name: 'Trips' }).getByRole('link')).toHaveCount(7);
  expect(await rejections(page)).toEqual(['WINDOW_TAKEN', 'LIMIT_EXCEEDED']);
}

async function readChecks(page: Page): Promise<void> {
  const count = releasedChecks.length + addedChecks.length - measurements.length;
  await expect(checks(page)).toContainText(`${count} of ${count} passed`);
  await expect(checks(page)).toContainText(/half within [\d,]+\sms/);
  await expect(checks(page).getByRole('img', { name: 'Passed' })).toHaveCount(count);
  await expect(checks(page).locator('.measured')).toHaveText(Array<RegExp>(count).fill(/^[^{]*\d[^{]*$/));
  await expect(checks(page).getByRole('link')).toHaveText(Object.keys(claims));
  for (const [name, shown] of Object.entries(claims)) {
    const measured = await checks(page).getByRole('listitem').filter({ hasText: name }).innerText();
    const amounts = amountsOnPage.test(name) ? measured.match(/R\$\d+\.\d\d/g) ?? ['an amount'] : [];
    await follow(page, checks(page).getByRole('link', { name }), [...shown, ...amounts]);
  }

  // The explorer has another origin, and so its own choice of language.
  await useLanguage(page, 'pt-BR');
  const trip = await openTab(page, checks(page).getByRole('link', { name: /^Uma transação reserva/ }));
  await expect(trip.locator('html')).toHaveAttribute('lang', 'pt-BR');
  await expect(trip.getByRole('main')).toContainText('Messias');
  await trip.close();
  await useLanguage(page, 'en');
}

async function loseConnection(page: Page): Promise<void> {
  await page.route('**/demo/actions/**', (route) => route.abort(), { times: 1 });
  await press(page, 'Tamper with a block', /The demo did not respond to this request/);

  await page.route('**/demo/state*', (route) => route.abort());
  await expect(page.getByRole('alert')).toContainText('The demo is not responding');
  await expect(page.getByRole('list', { name: 'Companies' }).locator('.badge'))
    .toHaveText(Array<string>(3).fill('No connection'));
  await expect(button(page, 'Open the driver app')).toBeDisabled();
  await page.unroute('**/demo/state*');

  // The companies have their names before any node has responded.
  await page.route('**/v1/**', (route) => route.abort());
  await page.reload();
  await expect(page.getByRole('list', { name: 'Companies' }).locator('strong'))
    .toHaveText(['Aratu Energia', 'Baobá Recarga', 'Caju Mobilidade']);
  await page.unroute('**/v1/**');
}

async function race(page: Page): Promise<void> {
  let requests = 0;
  page.on('request', (request) => (requests += Number(request.url().includes('/actions/race'))));
  await button(page, 'Race for a charger').dblclick();
  await expect(result(page)).toHaveText(/Paxos put \w+ first, so \w+ lost that stop/);
  expect(requests).toBe(1);
  await expect(page.getByRole('table', { name: 'The stops of both trips' }).getByRole('row'))
    .toHaveText([/Reserved.+Reserved.+Reserved/, /Released.+Lost.+Released/]);
  await expect(blocks(page).filter({ hasText: /a trip with 3 stops.+rejected/ }).first()).toBeAttached();
  const [winner, loser] = [outcome(page).getByRole('link').first(), outcome(page).getByRole('link').last()];
  await follow(page, winner, [/a trip with 3 stops.+The trip is confirmed/]);
  await follow(page, loser, [/rejected because the time is already reserved/, /(Released.+){3}/]);

  // The stops are at most 120 km apart.
  const id = (await winner.getAttribute('href'))?.split('/').at(-1) ?? '';
  const { legs } = await read<{ legs: { window: { from: string; until: string } }[] }>(page, `/v1/trips/${id}`);
  for (const [i, { window }] of legs.slice(1).entries()) {
    expect(Date.parse(window.from) - Date.parse(legs[i]?.window.until ?? '')).toBeGreaterThan(7_200_000);
  }
}

async function tamper(page: Page): Promise<void> {
  await press(page, 'Tamper with a block', /the audit caught it/);
  await expect(outcome(page)).toContainText(/Block \d+ fails\s*R\$[\d.]+ → R\$/);
  await expect(outcome(page).getByRole('link')).toHaveCount(0);
  await expect(outcome(page).getByRole('listitem'))
    .toHaveText([/hash in its signed header/, /gives the original price/, /checkpoint/]);
  await looksWellNow(page, 'a forged block');
}

async function addCompany(page: Page): Promise<void> {
  await press(page, 'Add a company', /Start the stopped companies/);
  await press(page, 'Start Caju Mobilidade', /Caju Mobilidade is back/);
  await expect(page.getByText('Votes for a block: 2 · May fail: 1 · Of those, may lie: 0')).toBeVisible();
  await button(page, 'Add a company').click();
  await expect(result(page)).toHaveText(/Dendê Elétrica found the network.+admitted by vote in block \d+/);
  await follow(page, outcome(page).getByRole('link'), [/Dendê Elétrica is now a member/]);
  await expect(page.getByText('Votes for a block: 3 · May fail: 1 · Of those, may lie: 1')).toBeVisible();

  // Now nothing is decided without the new company's vote.
  await press(page, 'Stop Baobá Recarga', /the other 3 are a quorum/);
  await expect(blocks(page).getByRole('img', { name: /^Signed by .+Dendê/ }).first()).toBeVisible();
}

async function useChargers(page: Page): Promise<void> {
  await race(page);
  await button(page, 'Break a charger').click();
  await expect(result(page)).toHaveText(/A reserved charger fails/);
  await page.reload();
  await expect(result(page)).toHaveText(/reported a fault over MQTT, so .+ moved/);
  const [, town = '?'] = /in (.+) reported/.exec(await result(page).innerText()) ?? [];
  await expect(page.getByRole('img', { name: new RegExp(`^${town}.+Out of order`) })).toBeVisible();
  await follow(page, outcome(page).getByRole('link'), [/Moved from/]);
  await useLanguage(page, 'pt-BR');
  await expect(result(page)).toHaveText(/informou uma falha por MQTT/);
  await looksWellNow(page, 'the live page');
}

async function driveToReceipt(page: Page): Promise<void> {
  const app = await openTab(page, page.getByRole('link', { name: 'Open the driver app' }));
  await tab(app, 'Plan');
  await choose(app, 'From', 'Salvador');
  await choose(app, 'To', 'Recife');
  await app.getByLabel('Vehicle').selectOption('BYD Dolphin 44.9 kWh');
  await button(app, 'Find routes').click();
  await review(app);
  await expect(app.getByText('R$10.00').first(), 'the no-show fee').toBeAttached();
  await button(app, /^Reserve \d/).click();
  await expect(page.getByText('You have arrived.')).toBeVisible();
  const quoted = priceIn(await app.locator('dt:text("Estimate") + dd').first().innerText());
  await expect(button(app, 'Start charging')).toBeInViewport();
  await button(app, 'Start charging').click();
  await expect(app.getByText('Cost so far')).toBeVisible();
  const receipt = app.getByRole('list', { name: 'Stops' }).getByRole('link', { name: /receipt/i });

  // The plan gives her battery levels in steps of 0.1%.
  expect(Math.abs(priceIn(await receipt.locator('..').innerText()) - quoted)).toBeLessThan(0.3);
  await receipt.click();
  await expect(heading(app, 'Receipt')).toBeVisible();
  await expect(app.getByRole('main')).toContainText(/R\$[1-9]\d*\.\d\d/);

  // Otherwise the clock would run ahead to her next stop.
  await app.goBack();
  await button(app, 'Cancel trip').click();
  await dialog(app).getByRole('button', { name: /^Cancel / }).click();
  await expect(page.getByText('Your stop')).toHaveCount(0);
  await app.close();
}

async function issueInvoices(page: Page): Promise<void> {
  await expect(page.getByRole('region', { name: 'Who owes whom' })).toContainText(/owes.+R\$/);
  await press(page, 'Close the period', /Period 2 is closed and netted to \d payment/);
  await expect(page.getByText('Period 2, closed and due')).toBeVisible();
  await follow(page, outcome(page).getByRole('link'), [/Settlement 2.+Payment due/]);
  const app = await openTab(page, company(page, 'Baobá Recarga').getByRole('link'));
  await expect(heading(app, 'Dashboard')).toBeVisible();
  await app.goto(new URL('#/finance/invoices?period=1', app.url()).href);
  await button(app, 'Issue invoices').click();
  await button(dialog(app), 'Issue invoices').click();
  await expect(app.getByText(/Issued on/).first()).toBeVisible();
  await app.close();
}

async function stopAndStart(page: Page): Promise<void> {
  // The page has read its blocks from this company so far.
  await press(page, 'Stop Aratu Energia', /Aratu Energia is down, but the other 2 are a quorum/);
  await expect(company(page, 'Aratu Energia')).toContainText('Stopped');
  await expect(blocks(page).getByRole('img').first())
    .toHaveAccessibleName('Signed by Baobá Recarga, Caju Mobilidade');
  await press(page, 'Stop Caju Mobilidade', /Too few companies are running/);
  await expect(page.getByRole('status')).toContainText('Too few companies are running');
  await press(page, 'Stop Baobá Recarga', /This node was not stopped/);
  await expect(company(page, 'Baobá Recarga').locator('.note.bad')).toBeVisible();
  await press(page, 'Start Aratu Energia', /Aratu Energia is back.+at block \d+/);
}

async function pressEveryButton(page: Page, link: string): Promise<void> {
  await test.step('a race and a fault', () => useChargers(page));
  await test.step('a forged block', () => tamper(page));
  await test.step('skip ahead', async () => {
    const before = Date.parse((await clockOf(page, link)).now);
    await press(page, 'Skip ahead', /over two hours have passed/);
    expect(Date.parse((await clockOf(page, link)).now) - before).toBeGreaterThan(7_200_000);
  });
  await test.step('a driver gets her receipt', () => driveToReceipt(page));
  await test.step('staff issue invoices', () => issueInvoices(page));
  await test.step('only the race has added a rejection', async () => {
    expect((await rejections(page)).slice(2)).toEqual(['WINDOW_TAKEN']);
  });
  await test.step('companies stop and start', () => stopAndStart(page));
  await test.step('a company joins', () => addCompany(page));
}

test('a visitor watches the demo, and its checks link to their evidence', async ({
  page, complaints,
}, info) => {
  test.setTimeout(visitLimitMs);
  page.context().setDefaultTimeout(actionLimitMs);
  await mkdir(info.outputDir, { recursive: true });
  const file = info.outputPath('results.json');
  const demo = spawn(executable, [...prefix, 'demo', '--json', file], {
    env: environment, stdio: ['ignore', 'pipe', 'inherit'],
  });
  const lines: string[] = [];
  createInterface({ input: demo.stdout }).on('line', (line) => lines.push(line));
  const printed = async (text: string) => {
    await expect.poll(() => demo.exitCode !== null || lines.join().includes(text), { timeout: visitLimitMs })
      .toBe(true);
    expect(lines.join('\n')).toContain(text);
  };
  const links = () => [...new Set(lines.join('\n').match(/http\S+/g))];
  try {
    await printed('http');
    const [link = ''] = links();
    await test.step('the controls need the link', () => checkAccess(page, link));
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(link);
    await expect(button(page, 'Skip ahead')).toBeDisabled();
    await expect(page.getByRole('img', { name: /^Alice: / })).toBeVisible();
    await expect(checks(page)).toContainText('The nodes find each other by multicast');

    await printed('The network stays up');
    const { passed, results } =
      JSON.parse(await readFile(file, 'utf8')) as { passed: boolean; results: { id: string }[] };
    expect(passed, lines.join('\n')).toBe(true);
    expect(results.map(({ id }) => id).sort())
      .toEqual([...releasedChecks, ...addedChecks].sort());

    await test.step('the checks link to their evidence', () => readChecks(page));
    await test.step('cars drive', () => watchTraffic(page));
    await test.step('the connection is lost', () => loseConnection(page));
    if (isLong) {
      await pressEveryButton(page, link);
    }
    expect(links()).toEqual([link]);

    await page.goto('about:blank');
    await expect.poll(async () => (await clockOf(page, link)).factor, 'at rest').toBe(1);
  } finally {
    await end(demo);
    await info.attach('terminal', { body: lines.slice(-3).join('\n') });
  }
  expect(demo.exitCode).toBe(0);

  // The browser logs each request that a stopped node did not finish. Afterwards the page may learn
  // of a block from one node before the node that it reads from has it, and asks again.
  expect(complaints.splice(0).filter((each) => !/net::ERR_|status of 404/.test(each))).toEqual([]);
});
