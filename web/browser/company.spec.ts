// A day of a company's staff, on their own node.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { ask, tomada } from './control';
import type { Company } from './network';
import { expect, glance, hasNoViolation, looksWell, test } from './test';

const view = (page: Page, name: string) =>
  page.getByRole('navigation').getByRole('link', { name, exact: true }).click();

/** By a link as 'tomada company open' prints it. */
async function signIn(
  page: Page, company: Company, ...roles: ('look' | 'operate' | 'money')[]
): Promise<string> {
  const { address } = await ask(company, '/links', { roles }) as { address: string };
  await page.goto(address);
  await expect(page.getByRole('navigation')).toBeVisible();
  return address;
}

const idsOf = (companies: Company[]) => Promise.all(companies.map(
  async (each) => (await ask(each, '/sign-in') as { company: string }).company));

test('staff page', async ({ page, companies }) => {
  const address = new URL(await signIn(page, companies[1], 'operate', 'money')).origin;
  const shown = async () => {
    await expect(page.locator('main h1')).toBeVisible();
    await expect(page.getByRole('navigation')).toBeVisible();
  };
  for (const each of ['', 'stations', 'prices', 'charges', 'money', 'network', 'devices']) {
    await looksWell(page, `${address}/company#/${each}`, shown);
  }
  await page.getByRole('navigation').getByRole('link').nth(1).click();
  await page.getByRole('table').getByRole('link').first().click();
  await expect(page.getByRole('textbox').first()).toHaveValue('00:00-24:00');
  await hasNoViolation(page, 'a site');
});

test('staff that may look changes nothing, and a link is good once', async ({
  page, companies, complaints,
}) => {
  const link = await signIn(page, companies[2], 'look');
  await view(page, 'Prices');
  await expect(page.getByRole('textbox').first()).toHaveAttribute('readonly');
  await view(page, 'Devices');
  await expect(page.getByRole('listitem').first()).toBeVisible();
  await expect(page.getByRole('main').getByRole('button')).toHaveCount(0);
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByRole('heading', { name: 'You are not signed in' })).toBeVisible();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('alert')).toContainText('used before');
  await hasNoViolation(page, 'who is not signed in');
  // The browser tells of each answer 401, and here they are right.
  const others = complaints.splice(0).filter((each) => !each.includes('401 (Unauthorized)'));
  expect(others).toEqual([]);
});

test('staff publishes a price that it has seen', async ({ page, companies }) => {
  await signIn(page, companies[1], 'operate');
  await view(page, 'Prices');
  const list = page.getByRole('region').first();
  const price = list.getByRole('textbox').first();
  await expect(list.getByText('A driver pays')).toBeVisible();
  await price.fill('x');
  await expect(list.getByRole('status').first()).toContainText('2.09');
  await price.fill('2.22');
  await list.getByRole('button', { name: 'Publish prices' }).click();
  await expect(list.getByText(/now R\$/).first()).toBeVisible();
  await hasNoViolation(page, 'a price that is about to be published');
  await list.getByRole('form').getByRole('button', { name: 'Publish prices' }).click();
  await expect(list.getByRole('button', { name: 'Publish prices' })).toHaveCount(0);
  await page.reload();
  await view(page, 'Prices');
  await expect(price).toHaveValue('2.22');
});

test('staff signs in by its command, publishes hours and sets a limit', async ({
  page, companies: [, , company],
}) => {
  // A site of its own, without a plug: others' cars want the real ones open.
  const { company: id } = await ask(company, '/sign-in') as { company: string };
  const [location, name] = [`${id}/zz-posto`, '<b>Posto</b>'];
  await ask(company, '/transactions', {
    kind: 'PutLocation',
    body: {
      location, name, address: 'BR-101', city: 'Goiana', timeZone: 'America/Recife',
      latitudeE6: -7_560_000, longitudeE6: -35_000_000,
    },
  });
  const link = await tomada(
    'company', 'open', '--data', company.data, '--role', 'operate', '--role', 'money');
  await page.goto(link.trim());
  await view(page, 'Stations');
  await page.getByRole('table').getByRole('link', { name }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(name);
  await page.getByLabel('Monday').fill('08:00-12:00, 14:00-20:00');
  await page.getByRole('button', { name: 'Publish hours' }).click();
  await page.getByRole('form').getByRole('button', { name: 'Publish hours' }).click();
  await expect(page.getByRole('button', { name: 'Undo changes' })).toHaveCount(0);

  await view(page, 'Money');
  await page.getByRole('button', { name: 'Set a limit' }).click();
  // So high that it stops nobody's car.
  await page.getByLabel('Amount').fill('900000');
  await page.getByRole('form').getByRole('button', { name: 'Set a limit' }).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'may owe you' }))
    .toContainText('of R$900,000.00');

  await page.goto(`${company.address}/#/sites/${encodeURIComponent(location)}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(name);
  const hours = page.getByRole('region', { name: 'Opening hours' });
  await expect(hours).toContainText(/08:00.12:00, 14:00.20:00/);
  await expect(hours).toContainText('Your browser checked these hours');
  await expect(page.locator('main b')).toHaveCount(0);
});

test('staff reports a payment and downloads the statement', async ({ page, companies }) => {
  interface Accounts {
    period: number;
    positions: { net: { amount: number } }[];
    open: { referenceHash: string; payment: { from: string; to: string; number: number } }[];
  }
  const ids = await idsOf(companies);
  const of = (id: string | undefined) => companies[ids.indexOf(id ?? '')] ?? companies[0];
  const accounts = async () => await ask(companies[0], '/money') as Accounts;
  let period = 0;
  // Another test may dispute the only debt just before its period ends.
  await expect.poll(async () => {
    const now = await accounts();
    if (now.open.length === 0 && now.positions.some(({ net }) => net.amount !== 0)) {
      period = now.period;
      await ask(companies[0], '/transactions', { kind: 'ClosePeriod', body: { period } });
    }
    return now.open.length;
  }, 'a period with a payment').toBeGreaterThan(0);
  const { open } = await accounts();

  // The rules would refuse a confirmation before the report.
  await signIn(page, of(open[0]?.payment.to), 'money');
  await view(page, 'Money');
  await expect(page.getByText('You can confirm it as soon as').first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'It has come' })).toHaveCount(0);

  await signIn(page, of(open[0]?.payment.from), 'money');
  await view(page, 'Money');
  const payment = page.getByRole('listitem').filter({ hasText: 'You pay' }).first();
  await payment.getByRole('button', { name: 'It is paid' }).click();
  await payment.getByRole('form').getByRole('button', { name: 'It is paid' }).click();
  await expect(payment).toContainText('said to be paid');
  // Who is late gets no reservations, and others' cars need them.
  for (const { referenceHash, payment: { from, to, number } } of open) {
    const body = { period, number, referenceHash };
    if (number !== open[0]?.payment.number) {
      await ask(of(from), '/transactions', { kind: 'ReportPayment', body });
    }
    await ask(of(to), '/transactions', { kind: 'ConfirmPayment', body });
  }
  const coming = page.waitForEvent('download');
  await page.getByRole('link', { name: `Statement of period ${period} as CSV` }).click();
  expect(await readFile(await (await coming).path(), 'utf8')).toMatch(/\n.*BRL/);

  await page.goto(`${companies[0].address}/#/settlements/${period}`);
  await expect(page.getByText('This browser checked the payments')).toBeVisible();
  await expect(page.getByText('These debts make exactly the positions.')).toBeVisible();
  await glance(page, 'a settlement');
});

test('staff admits a device and sees its token once', async ({ page, companies }) => {
  await signIn(page, companies[1], 'operate');
  await view(page, 'Devices');
  await page.getByRole('button', { name: 'Make a token' }).click();
  await page.getByLabel(/^Id/).fill('posto-novo');
  await page.getByRole('form').getByRole('button', { name: 'Make a token' }).click();
  await expect(page.getByRole('img', { name: 'The token as a QR code' })).toBeVisible();
  await hasNoViolation(page, 'a token');
  await page.getByRole('button', { name: 'The device has it' }).click();
  await expect(page.getByText('token not used yet')).toBeVisible();
});

/** Somebody's reservation that its owner says it cannot keep: who owes a penalty, and its leg. */
async function breakOne(companies: Company[], ids: string[]): Promise<{ owner: Company; leg: string }> {
  interface Trip {
    id: string; home: string; legs: { number: number; evse: string; state: string }[];
  }
  let broken: { owner: Company; leg: string } | undefined;
  await expect.poll(async () => {
    const answer = await fetch(`${companies[0]?.address ?? ''}/v1/trips?limit=50`);
    const { items } = await answer.json() as { items: Trip[] };
    for (const { id, home, legs } of items) {
      for (const { number, evse, state } of legs) {
        const owner = companies[ids.indexOf(evse.split('/')[0] ?? '')];
        if (state !== 'CONFIRMED' || owner === undefined || evse.startsWith(`${home}/`)) {
          continue;
        }
        const { ledgerNow: at } = await ask(owner, '/status') as { ledgerNow: string };
        const leg = `${id}/${number}`;
        try {
          await ask(owner, '/transactions', {
            kind: 'BreakLeg', body: { break: { leg, evse, reason: 'FAULTED', at } },
          });
          broken = { owner, leg };
          return true;
        } catch {
          // Its car was faster; the next one comes.
        }
      }
    }
    return false;
  }, 'a reservation of another company that can be broken').toBe(true);
  if (broken === undefined) {
    throw new Error('no reservation was broken');
  }
  return broken;
}

// One after the other: each looks at all disputes of a company.
test.describe('disputes', () => {
  test.describe.configure({ mode: 'default' });

  test('staff answers a dispute of another company', async ({ page, companies }) => {
    interface Bill { session: string; home: string; evse: string; total: object; state: string }
    const ids = await idsOf(companies);
    let bill: Bill | undefined;
    await expect.poll(async () => {
      const { items } = await ask(companies[0], '/cdrs') as { items: Bill[] };
      bill = items.find((each) =>
        !each.evse.startsWith(`${each.home}/`) && ['ACKNOWLEDGED', 'ACCEPTED'].includes(each.state));
      return bill;
    }, 'a bill between two companies').toBeDefined();
    const { session = '', home = '', evse = '' } = bill ?? {};
    const [owner, other] = [evse.split('/')[0] ?? '', home]
      .map((id) => companies[ids.indexOf(id)]);
    if (owner === undefined || other === undefined) {
      throw new Error(`${evse} or ${home} is of no company here`);
    }
    await ask(other, '/transactions', {
      kind: 'DisputeCdr',
      body: {
        session, reason: 'LESS_TIME', evidence: '0'.repeat(64),
        admitted: { amount: 1, currency: 'BRL' },
      },
    });

    const shown = page.getByRole('region', { name: 'Dispute' });
    const openBill = async () => {
      await page.goto(`${owner.address}/#/bills/${encodeURIComponent(session)}`);
      await expect(shown).toContainText('Your browser checked the dispute');
    };
    await openBill();
    await expect(shown).toContainText('the car was there for less time');
    await expect(shown).toContainText(/It admits\s*R\$0\.01.*Deadline\s*\d/s);
    await glance(page, 'a disputed bill');

    await signIn(page, owner, 'money');
    await page.getByRole('link', { name: /disputes a bill of yours/ }).first().click();
    const dispute = page.getByRole('article').filter({ hasText: 'You answer.' }).first();
    await dispute.getByRole('button', { name: 'Credit it' }).click();
    await expect(dispute.getByText(/You take the bill of/)).toBeVisible();
    await hasNoViolation(page, 'a dispute that is about to be answered');
    await dispute.getByRole('form').getByRole('button', { name: 'Credit it' }).click();
    await expect(page.getByText('You answer.')).toHaveCount(0);
    expect(await ask(owner, '/money')).toMatchObject({ disputes: [] });
    await openBill();
    await expect(shown).toContainText(/is taken back: .* R\$0\.01 instead of/);
  });

  test('staff disputes a penalty', async ({ page, companies }) => {
    const { owner, leg } = await breakOne(companies, await idsOf(companies));
    await signIn(page, owner, 'money');
    await view(page, 'Charges');
    const penalties = page.getByRole('region', { name: 'Reservations that were not kept' });
    const row = penalties.getByRole('listitem').filter({
      has: page.locator(`a[href$="#/trips/${leg.split('/')[0] ?? ''}"]`),
    });
    await expect(row).toContainText('You did not keep a reservation of');
    await row.getByRole('button', { name: 'Dispute it' }).click();
    await row.getByLabel('or its SHA-256').fill('ab'.repeat(32));
    await hasNoViolation(page, 'a penalty that is about to be disputed');
    await row.getByRole('form').getByRole('button', { name: 'Dispute it' }).click();
    await expect(row).toHaveCount(0);
    const { disputes } = await ask(owner, '/money') as {
      disputes: { dispute: { session: string; reason: string } }[];
    };
    expect(disputes.map(({ dispute }) => dispute)).toContainEqual(
      expect.objectContaining({ session: leg, reason: 'OTHER_SIDE' }));
    await ask(owner, '/transactions', { kind: 'WithdrawDispute', body: { session: leg } });
    await view(page, 'Now');
    await view(page, 'Charges');
    await expect(row).toContainText('You did not keep a reservation of');
    await expect(row.getByRole('button', { name: 'Dispute it' })).toHaveCount(0);
  });
});
