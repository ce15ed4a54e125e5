// The explorer of a real network, which withholds recent trips from a visitor.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ask, tomada } from './control';
import type { Company } from './network';
import { initNode } from './node';
import { expect, glance, test } from './test';

const onRealNetwork = test.extend<{ real: Company }>({
  real: async ({ page }, use) => {
    const folder = await mkdtemp(join(tmpdir(), 'tomada-withheld-'));
    const node = await initNode(folder, 'Aratu', 0, '--founders', '1');
    try {
      await node.start();
      await use(node.company);
    } finally {
      await page.goto('about:blank');
      await node.kill();
      await rm(folder, { recursive: true });
    }
  },
});

onRealNetwork('a visitor learns why a trip has no stops, and a member sees them', async ({
  page, real: company,
}) => {
  const tomorrow = (minutes: number) =>
    new Date((Math.floor(Date.now() / 3_600_000) + 24) * 3_600_000 + minutes * 60_000).toISOString();
  const hash = '0'.repeat(64);
  const leg = {
    evse: 'br-aaa/secret-stop', window: { from: tomorrow(0), until: tomorrow(30) }, energyWh: 20_000,
    tariff: hash, priceCap: { amount: 6_150, currency: 'BRL' }, secretHash: hash,
  };
  const body = { driver: hash, priority: 'NORMAL', decideWithinMs: 60_000, legs: [leg] };
  // The ledger rejects it, and that must not reveal the stop either.
  const proposal = ask(company, '/transactions', { kind: 'ProposeTrip', body });
  await expect(proposal).rejects.toThrow('"end":"Decided","outcome":"NotFound"');

  const main = page.getByRole('main');
  const why = main.getByText('appear a day after it ends');
  await page.goto(`${company.address}/#/trips`);
  await main.getByRole('link', { name: 'Stops not public yet' }).click();
  await expect(main).toContainText('61.50');
  await expect(why).toBeVisible();
  await expect(main).not.toContainText('secret-stop');
  await glance(page, 'a withheld trip');
  await page.goto(page.url().replace('/trips/', '/transactions/'));
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Trip requested');
  await expect(why).toBeVisible();
  await glance(page, 'a withheld transaction');
  await page.goto(`${company.address}/#/governance`);
  await expect(main.getByText('unless you sign in').first()).toBeVisible();

  await page.getByRole('link', { name: 'Sign in' }).click();
  await page.getByLabel('Reader token').fill(await tomada('audit', 'token', '--data', company.data));
  await glance(page, 'the sign-in page of a public audit');
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(main.getByRole('link', { name: 'secret-stop' })).toBeVisible();
  await expect(why).toBeHidden();
});
