// The explorer believes no node: what differs from what the companies signed is shown as a lie.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { forged, Liar, type Lie } from './liar';
import { expect, hasNoViolation, test as base } from './test';

const test = base.extend<{ liar: Liar }>({
  liar: async ({ companies }, use) => {
    const liar = await Liar.before(companies[0]);
    await use(liar);
    await liar.end();
  },
});

const alarm = (page: Page) =>
  page.getByRole('alert').filter({ hasText: 'Do not trust this page.' });
const checked = (page: Page) => page.getByText('Verified in your browser').first();
const reservations = '#/transactions?kind=ProposeTrip&outcome=APPLIED';

test('what an honest node shows is checked, row by row', async ({ page, liar }) => {
  await page.goto(`${liar.address}/${reservations}`);
  await expect(checked(page)).toBeVisible();
  await expect(page.getByText(/verified the ledger’s signatures up to entry/)).toBeVisible();
  await expect(alarm(page)).toHaveCount(0);
});

test('a wrong amount', async ({ page, liar }) => {
  liar.lie = (path, body) => path.startsWith('/v1/transactions')
    ? body.toString().replace(/"priceCap":\{"amount":(\d+)/g, '"priceCap":{"amount":9$1')
    : null;
  await page.goto(`${liar.address}/${reservations}`);
  await expect(page.getByText('Does not match the signed ledger').first()).toBeVisible();
  await expect(alarm(page)).toContainText('differs from what the companies signed');
  await hasNoViolation(page, 'an alarm');
});

/** The page names what differs, raises the alarm, and says of nothing there that it is checked. */
async function isCaught(page: Page, what: string): Promise<void> {
  await expect(page.getByText(new RegExp(`Does not match the signed ledger: ${what}`))).toBeVisible();
  await expect(alarm(page)).toContainText('differs from what the companies signed');
  await expect(page.getByText(new RegExp(`Your browser verified ${what}`))).toHaveCount(0);
  await expect(page.getByText(/Your browser (confirmed|recalculated)/)).toHaveCount(0);
}

test('a false settlement that adds up, and one whose proof is withheld', async ({ page, liar }) => {
  const amount = { amount: 500, currency: 'BRL' };
  const debt = { from: 'br-aaa', to: 'br-bbb', amount };
  const settlement: Lie = (path, body) => path === '/v1/settlements/1'
    ? JSON.stringify({
      ...JSON.parse(body.toString()) as object,
      positions: [
        { company: 'br-aaa', net: { ...amount, amount: -500 } }, { company: 'br-bbb', net: amount },
      ],
      payments: [{ ...debt, number: 1, state: 'INSTRUCTED' }],
      debts: [debt],
    })
    : null;
  liar.lie = (path, body) => path.startsWith('/v1/state') ? '{}' : settlement(path, body);
  await page.goto(`${liar.address}/#/settlements/1`);
  await expect(page.getByText('could not verify the balances and payments yet')).toBeVisible();
  await expect(page.getByText('settle the balances that this server reports')).toBeVisible();
  await expect(page.getByText('Your browser confirmed')).toHaveCount(0);
  liar.lie = settlement;
  await page.reload();
  await isCaught(page, 'the balances and payments');
  await hasNoViolation(page, 'a false settlement');
});

test('a false state of a stop, a false amount, false prices', async ({ page, liar, request }) => {
  interface Leg { state: string; location: string; cdr?: { id: string } }
  let trip: { id: string; legs: Leg[] } | undefined;
  await expect.poll(async () => {
    const answer = await request.get(`${liar.address}/v1/trips?limit=100`);
    const { items } = await answer.json() as { items: NonNullable<typeof trip>[] };
    trip = items.find(({ legs }) => legs[0]?.cdr && legs[0].state === 'FULFILLED');
    return trip;
  }, 'a trip with a bill').toBeDefined();
  const { id = '', legs: [leg] = [] } = trip ?? {};
  const [site, bill] = [leg?.location, leg?.cdr?.id].map((each) => encodeURIComponent(each ?? ''));
  for (const [view, path, truth, lie, what] of [
    [`trips/${id}`, '/v1/trips/', /"FULFILLED"/g, '"CANCELED"', 'the status, times and amounts'],
    [`trips/${id}`, '/v1/trips/', /"total":\{"amount":/g, '$&9', 'the status, times and amounts'],
    [`sites/${site ?? ''}`, '/v1/tariffs', /"priceMicros":/g, '$&9', 'these prices'],
    // A cap that is higher changes no sum. The label depends on the kind of the CDR's tariff.
    [`bills/${bill ?? ''}`, '/v1/trips/', /"priceCap":\{"amount":/g, '$&9', '.*this CDR'],
  ] as const) {
    liar.lie = (asked, body) => asked.startsWith(path) ? body.toString().replace(truth, lie) : null;
    await page.goto('about:blank');
    await page.goto(`${liar.address}/#/${view}`);
    await isCaught(page, what);
  }
});

test('a verification ends when its page is left', async ({ page, liar, request }) => {
  let id = '';
  await expect.poll(async () => {
    const answer = await request.get(`${liar.address}/v1/trips?limit=100`);
    const { items } = await answer.json() as { items: { id: string; state: string }[] };
    id = items.find(({ state }) => state === 'COMPLETED')?.id ?? '';
    return id;
  }, 'a completed trip').not.toBe('');
  // An outdated trip is loaded again when its proof arrives, here after the reader has left.
  liar.lie = (path, body) =>
    path.startsWith('/v1/trips/') ? body.toString().replace('"COMPLETED"', '"CONFIRMED"') : null;
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/\/v1\/state/, (route) => released.then(() => route.continue()));
  await page.goto(`${liar.address}/#/trips/${id}`);
  await page.getByRole('heading', { name: /^Stop 1/ }).getByRole('link').click();
  await expect(page.getByRole('heading', { name: 'Charge points' })).toBeVisible();
  release();
  // Loading a trip by the location's id would be rejected, which fails the test.
  await expect(page.getByText('Your browser verified these prices')).toBeVisible();
  await expect(alarm(page)).toHaveCount(0);
});

test('a swapped hash', async ({ page, liar }) => {
  liar.lie = (path, body) => {
    if (path.startsWith('/tile/0/')) {
      body.copyWithin(0, 32, 64);
      return body;
    }
    return null;
  };
  await page.goto(`${liar.address}/${reservations}`);
  await expect(alarm(page)).toContainText('not in the signed ledger');
});

test('a dropped cosigner', async ({ page, liar }) => {
  // Two of three are needed.
  liar.lie = (path, body) => path === '/checkpoint'
    ? body.toString().replace(/\u2014 \S+\/br-(aaa|bbb) \S+\n/g, '')
    : null;
  await page.goto(`${liar.address}/`);
  await expect(alarm(page)).toContainText('signed by too few companies');
});

test('a forked log, with both heads as evidence', async ({ page, liar, companies }) => {
  let note = '';
  liar.lie = (path, body) => {
    if (path !== '/checkpoint') {
      return null;
    }
    note ||= body.toString();
    return note;
  };
  await page.goto(`${liar.address}/`);
  await expect(page.getByText(/verified the ledger’s signatures up to entry/)).toBeVisible();
  const honest = note;
  note = forged(honest, companies);
  await page.reload();
  await expect(alarm(page)).toContainText('signed two different ledgers');
  const heads: string[] = [];
  for (const link of await alarm(page).getByRole('link').all()) {
    const coming = page.waitForEvent('download');
    await link.click();
    heads.push(await readFile(await (await coming).path(), 'utf8'));
  }
  expect(heads.sort()).toEqual([honest, note].sort());
});

test('nodes that are gone leave what was read', async ({ page, companies, complaints }) => {
  const liar = await Liar.before(companies[1]);
  for (const { address } of companies) {
    await page.route(`${address}/**`, (route) => route.abort());
  }
  await page.goto(`${liar.address}/${reservations}`);
  await expect(checked(page)).toBeVisible();
  await expect(page.getByText('Could not compare with ')).toBeVisible();
  await liar.end();
  await expect(page.getByText('Retry now')).toBeVisible();
  await expect(checked(page)).toBeVisible();
  await expect(alarm(page)).toHaveCount(0);
  // The browser itself says that nobody answers.
  expect(complaints.every((each) => each.includes('net::ERR_'))).toBe(true);
  complaints.length = 0;
});
