// A page reads other companies' nodes too: it compares what they show, and goes on with one of them
// when its own is gone.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { ask } from './control';
import { forged } from './liar';
import { startLimitMs } from './network';
import { startAll } from './node';
import { expect, hasNoViolation, test } from './test';
import { initTrio, type Trio } from './trio';

// One network for all, and one test at a time: each does with it what it wants.
test.describe.configure({ mode: 'serial' });
test.use({ serviceWorkers: 'allow' });

let trio: Trio;

test.beforeAll(async () => {
  trio = await initTrio();
  await startAll(trio.nodes);
  // Each company's node says by itself where its page is.
  await expect.poll(async () => {
    const answer = await fetch(`${trio.nodes[0].company.address}/v1/companies`);
    const { items } = await answer.json() as { items: { page?: string }[] };
    return items.map((each) => each.page);
  }, { message: 'where the companies say that their pages are', timeout: startLimitMs }).toEqual([
    trio.nodes[0].company.address, trio.liar.address, trio.nodes[2].company.address,
  ]);
});

test.afterAll(() => trio.end());

const allShowOne = (page: Page) =>
  expect(page.getByText('It matches the copies of Bandeirante and Caju.')).toBeVisible();

/** Waits until the service worker has every file of the app, and serves them to this page. */
const isKept = (page: Page, app = 'index') =>
  expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.scriptURL ?? ''))
    .toContain(`/${app}-worker.js`);

test('a company that shows another log is found out at the page of any other', async ({ page }) => {
  const { nodes, liar } = trio;
  await page.goto(nodes[0].company.address);
  await allShowOne(page);
  let lie = '';
  liar.lie = (path, body) => {
    if (path !== '/checkpoint') {
      return null;
    }
    lie ||= forged(body.toString(), nodes.map(({ company }) => company));
    return lie;
  };
  await page.reload();
  const alarm = page.getByRole('alert').filter({ hasText: 'signed two different ledgers' });
  await expect(alarm).toContainText('Aratu serves one version, and Bandeirante the other.');
  await expect(alarm.getByRole('link')).toHaveCount(2);
  await hasNoViolation(page, 'an alarm about two companies');
  liar.lie = () => null;
});

test('a page whose node is killed goes on with another company, and comes back', async ({
  page, complaints,
}) => {
  const { nodes: [own, , other] } = trio;
  await page.goto(`${own.company.address}/#/transactions`);
  await allShowOne(page);
  await isKept(page);
  await own.kill();
  const elsewhere = page.getByText(
    'Aratu is not responding. The data now comes from Bandeirante, and is still verified');
  await expect(elsewhere).toBeVisible();
  await hasNoViolation(page, "another company's node");

  const { id } = await ask(other.company, '/transactions', {
    kind: 'PutLocation',
    body: {
      location: 'br-ccc/posto-1', name: 'Posto Caju', address: 'BR-101', city: 'Aracaju',
      latitudeE6: -10_900_000, longitudeE6: -37_000_000, timeZone: 'America/Maceio',
    },
  }) as { id: string };
  const row = page.locator('main').getByRole('link', { name: /Posto Caju/ });
  await expect(row.first()).toBeVisible();
  await row.first().click();
  await expect(page).toHaveURL(new RegExp(id));
  // The list has such a mark in each row, and can stay for a moment after the URL has changed.
  await expect(page.getByText('Verified in your browser')).toHaveCount(1);
  await expect(page.getByText('Verified in your browser')).toBeVisible();

  // Its files come from there as well.
  await page.goto(`${own.company.address}/#/numbers`);
  const saving = page.waitForEvent('download');
  await page.getByRole('link', { name: 'JSON Lines' }).click();
  expect(await readFile(await (await saving).path(), 'utf8')).toContain('Posto Caju');

  await own.start();
  await expect(elsewhere).toHaveCount(0);
  await allShowOne(page);
  // The browser itself says that nobody answers.
  expect(complaints.splice(0).filter((each) => !each.includes('net::ERR_'))).toEqual([]);
});

test('pages that are reloaded while their node is gone open, and go on', async ({
  page, context, complaints,
}) => {
  const { nodes: [own] } = trio;
  await page.goto(`${own.company.address}/#/blocks`);
  await allShowOne(page);
  await isKept(page);
  const staff = await context.newPage();
  const { address } = await ask(own.company, '/links', { roles: ['look'] }) as { address: string };
  await staff.goto(address);
  await expect(staff.getByRole('navigation')).toBeVisible();
  await isKept(staff, 'company');

  await own.kill();
  await Promise.all([page.reload(), staff.reload()]);
  const elsewhere = page.getByText('Aratu is not responding. The data now comes from Bandeirante');
  await expect(elsewhere).toBeVisible();
  await page.locator('main').getByRole('link', { name: '1', exact: true }).last().click();
  await expect(page.getByText('Verified in your browser').first()).toBeVisible();
  const away = staff.getByRole('heading', { name: 'The node is not responding' });
  await expect(away).toBeVisible();
  await hasNoViolation(staff, 'a company without its node');

  await own.start();
  await expect(elsewhere).toHaveCount(0);
  // A sign-in survives a restart.
  await expect(staff.getByRole('navigation')).toBeVisible();
  expect(complaints.splice(0).filter((each) => !each.includes('net::ERR_'))).toEqual([]);
});

test('a charge point whose station never connects is down, and shows its prices', async ({
  page, request,
}) => {
  const { company } = trio.nodes[2];
  const [location, evse, tariff] = ['br-ccc/posto-1', 'br-ccc/posto-1-1', 'br-ccc/ac'];
  const components = [{ type: 'ENERGY', priceMicros: 150_000, stepSize: 1 }];
  const connectors = [
    { number: 1, standard: 'IEC_62196_T2', powerType: 'AC_3_PHASE', maxPowerW: 22_000 },
    { number: 2, standard: 'CHADEMO', powerType: 'DC', maxPowerW: 50_000, tariff: 'br-ccc/dc' },
  ];
  const stationKey = 'e91011f31e4660980ddbc5dc8b7fddaac824b7bb48b18d072b124b427f3c794b';
  const vat = { vatMicros: 170_000, stepSize: 1 };
  const conditional = {
    currency: 'BRL', taxIncluded: 'NO', timeZones: '2026d', minPrice: { beforeTaxesMicros: 1e6 },
    elements: [
      {
        components: [{ type: 'ENERGY', priceMicros: 1e6, ...vat }],
        restrictions: { startTime: '22:00', endTime: '06:30', maxWh: 40_000, days: ['SUNDAY'] },
      },
      { components: [{ type: 'ENERGY', priceMicros: 2e6, ...vat }] },
    ],
  };
  const validUntil = new Date(Date.now() + 86_400_000).toISOString();
  for (const [kind, body] of Object.entries({
    PutTariff: { id: tariff, tariff: { currency: 'BRL', elements: [{ components }] } },
    PutOcpiTariff: { id: 'br-ccc/dc', tariff: conditional },
    PutEvse: { evse, location, stationKey, connectors, tariff },
    SetEvseAvailability: { evse, availability: 'AVAILABLE', validUntil },
  })) {
    await ask(company, '/transactions', { kind, body });
  }

  await expect.poll(async () => {
    const answer = await request.get(`${company.address}/v1/statistics`);
    const { uptime } = await answer.json() as { uptime: { offeredMs: number; outageMs: number }[] };
    return uptime.map(({ offeredMs, outageMs }) => outageMs / offeredMs);
  }, { message: 'the share of the outage', timeout: startLimitMs }).toEqual([1]);
  await page.goto(company.address);
  await expect(page.getByRole('link', { name: /^Uptime/ })).toContainText(/Uptime\s+0%/);
  await expect(page.getByRole('link', { name: /^Available now/ }))
    .toContainText(/—\s*of 1 charge point, 1 with unknown status/);
  await page.goto(`${company.address}/#/sites/${encodeURIComponent(location)}`);
  await expect(page.getByText('30.0 kWh in 82 min')).toBeVisible();
  await expect(page.getByText('R$2.34/kWh')).toBeVisible();
  await expect(page.getByText('Your browser verified these prices')).toBeVisible();
});
