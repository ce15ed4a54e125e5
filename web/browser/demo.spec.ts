// A visit to 'tomada demo': every button of its live page, a driver's trip, and an invoice.
import { spawn } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Locator, Page } from '@playwright/test';
import { end, environment, executable, prefix } from './network';
import { button, choose, dialog, heading, review, tab } from './phone';
import { expect as usualExpect, looksWellNow, test, useLanguage } from './test';

// An action of the demo may take two minutes before it reports a failure.
const actionLimitMs = 150_000;
/** The whole visit takes under four minutes. */
const visitLimitMs = 720_000;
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

const company = (page: Page, name: string) => page.getByRole('listitem', { name });
const result = (page: Page) => page.getByRole('log').locator('p').first();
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
}

async function readChecks(page: Page): Promise<void> {
  const count = releasedChecks.length + addedChecks.length - measurements.length;
  await expect(checks(page)).toContainText(`${count} of ${count} passed`);
  await expect(checks(page)).toContainText(/half within [\d,]+\sms/);
  await expect(checks(page).getByRole('img', { name: 'Passed' })).toHaveCount(count);

  // The explorer has another origin, and so its own choice of language.
  await useLanguage(page, 'pt-BR');
  const trip = await openTab(page, checks(page).getByRole('link', { name: /^Uma transação reserva/ }));
  await expect(trip.locator('html')).toHaveAttribute('lang', 'pt-BR');
  await expect(trip.getByRole('main')).toContainText('Messias');
  await trip.close();
  await useLanguage(page, 'en');
}

async function race(page: Page): Promise<void> {
  await press(page, 'Race for a charger', /Paxos put \w+ first, so \w+ lost that stop/);
  await expect(page.getByRole('table', { name: 'The stops of both trips' }).getByRole('row'))
    .toHaveText([/Reserved.+Reserved.+Reserved/, /Released.+Lost.+Released/]);
  await expect(blocks(page).filter({ hasText: /a trip with 3 stops.+rejected/ }).first()).toBeAttached();
}

async function tamper(page: Page): Promise<void> {
  await press(page, 'Tamper with a block', /the audit caught it/);
  await expect(page.getByRole('log').getByRole('link')).toHaveText(/Block \d+ fails/);
  await expect(page.getByRole('log').getByRole('listitem'))
    .toHaveText([/hash in its signed header/, /gives the original price/, /checkpoint/]);
  await looksWellNow(page, 'a forged block');
}

async function addCompany(page: Page): Promise<void> {
  await press(page, 'Add a company', /Start the stopped companies/);
  await press(page, 'Start Caju Mobilidade', /Caju Mobilidade is back/);
  await expect(page.getByText('Votes for a block: 2 · May fail: 1 · Of those, may lie: 0')).toBeVisible();
  await button(page, 'Add a company').click();
  await expect(result(page)).toHaveText(/Dendê Elétrica found the network.+voted for block \d+/);
  await expect(page.getByText('Votes for a block: 3 · May fail: 1 · Of those, may lie: 1')).toBeVisible();

  // Now nothing is decided without the new company's vote.
  await press(page, 'Stop Baobá Recarga', /the other 3 are a quorum/);
  await expect(blocks(page).getByRole('img', { name: /^Signed by .+Dendê/ }).first()).toBeVisible();
}

async function useChargers(page: Page): Promise<void> {
  await race(page);
  await press(page, 'Break a charger', /reported a fault over MQTT, so .+ moved/);
  const [, town = '?'] = /in (.+) reported/.exec(await result(page).innerText()) ?? [];
  await expect(page.getByRole('img', { name: new RegExp(`^${town}.+Out of order`) })).toBeVisible();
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
  await press(page, 'Start Aratu Energia', /Aratu Energia is back.+at block \d+/);
}

test('a visitor watches the demo, presses every button, and finishes her jobs', async ({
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
    await expect.poll(() => demo.exitCode !== null || lines.join().includes(text)).toBe(true);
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
    await test.step('a race and a fault', () => useChargers(page));
    await test.step('a forged block', () => tamper(page));
    await test.step('skip ahead', async () => {
      const before = Date.parse((await clockOf(page, link)).now);
      await press(page, 'Skip ahead', /over two hours have passed/);
      expect(Date.parse((await clockOf(page, link)).now) - before).toBeGreaterThan(7_200_000);
    });
    await test.step('a driver gets her receipt', () => driveToReceipt(page));
    await test.step('staff issue invoices', () => issueInvoices(page));
    await test.step('companies stop and start', () => stopAndStart(page));
    await test.step('a company joins', () => addCompany(page));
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
