// The driver's page on a phone: from the link that signs him in to the bill.
import type { Browser, Page } from '@playwright/test';
import { tomada } from './control';
import { firstContent, scriptBytes } from './measure';
import type { Company } from './network';
import { expect, glance, looksWellNow, test } from './test';

test.use({ viewport: { width: 390, height: 844 } });

/** Each test has a car of its own, for all share the network. */
async function signIn(page: Page, { address, data }: Company, car: string): Promise<void> {
  const said = await tomada('car', 'link', `car/${car}`, '--data', data, '--page', address);
  await page.goto(/http\S+/.exec(said)?.[0] ?? '');
  await expect(page.getByRole('heading', { name: 'Where to?' })).toBeVisible();
  // The link is spent, and not left for others to see.
  await expect(page).toHaveURL(`${address}/drive#/`);
}

async function choose(page: Page, field: string, typed: string, place: RegExp): Promise<void> {
  await page.getByRole('combobox', { name: field }).fill(typed);
  await page.getByRole('option', { name: place }).first().click();
}

async function plan(page: Page, inHours: string): Promise<void> {
  await choose(page, 'From', 'salv', /^Salvador/);
  await choose(page, 'To', 'recif', /^Recife/);
  await page.getByLabel('Your car').selectOption('BYD Dolphin 44.9 kWh');
  await page.getByLabel('Leave').selectOption(inHours);
  await page.getByRole('button', { name: 'Find trips' }).click();
  await expect(page.getByRole('button', { name: /^Reserve all stops/ })).toBeVisible();
}

/** His time begins up to two seconds after the answer, which are minutes of this clock. */
async function plugIn(company: Company, evse: string, typed: string): Promise<string> {
  for (;;) {
    try {
      return await tomada(
        'car', 'plug', evse, typed, '--kwh', '15',
        '--data', company.data, '--cables', company.data.replace(/[^/]+\/node$/, 'cables'),
      );
    } catch (refused) {
      if (!String(refused).includes('the reservation starts at')) {
        throw refused;
      }
    }
  }
}

const reserve = (page: Page) => page.getByRole('button', { name: /^Reserve all stops/ }).click();
const code = (page: Page) => page.locator('.next .code .mono');

async function another(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  return context.newPage();
}

/** Compressed, with what a driver who has signed in needs beside the page itself. */
const scriptBytesMax = 200_000;

const tab = (page: Page, name: string) =>
  page.getByRole('navigation').getByRole('link', { name, exact: true }).click();

// One after the other: both want the same stops at the same hour.
test.describe('tomorrow', () => {
  test.describe.configure({ mode: 'default' });

  test('a whole trip: planned, reserved, kept without a connection, and given back', async ({
    page, context, request, complaints, companies: [company],
  }) => {
    await page.goto(`${company.address}/drive`);
    await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible();
    await firstContent(page, '/drive');
    await glance(page, 'who is not signed in');
    const manifest = await request.get(
      company.address + (await page.locator('link[rel=manifest]').getAttribute('href') ?? ''));
    expect(manifest.headers()['content-type']).toContain('application/manifest+json');
    expect(await manifest.json()).toMatchObject({ start_url: '/drive', display: 'standalone' });

    await signIn(page, company, 'phone-7');
    const bytes = await scriptBytes(page, "the driver's page");
    expect(bytes).toBeGreaterThan(0);
    expect(bytes).toBeLessThanOrEqual(scriptBytesMax);
    await glance(page, 'where to');

    await plan(page, '24');
    const planned = page.getByRole('region', { name: 'Trips' });
    const stops = await planned.locator('li.stop').count();
    expect(stops).toBeGreaterThan(1);
    // At each stop, and at the end.
    await expect(planned.locator('.battery')).toHaveText(Array<RegExp>(stops + 1).fill(/^\d+ %$/));
    await expect(page.getByRole('complementary').getByRole('group').first()).toBeVisible();
    await expect(page.getByRole('button', { name: /^Reserve all stops · R\$/ })).toBeVisible();
    await glance(page, 'trips to choose from');
    await reserve(page);
    const typed = await code(page).innerText();
    const states = page.locator('main ol > li .spread > span');
    await expect(states).toHaveText(Array<string>(stops).fill('reserved'));

    await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
    await context.setOffline(true);
    await page.reload();
    await expect(page.getByText('No connection to your company.')).toBeVisible();
    await expect(code(page)).toHaveText(typed);
    await context.setOffline(false);
    await expect(page.getByText(/^(No connection to your company|Connecting…)/)).toHaveCount(0);
    // The browser itself says that it has no network.
    expect(complaints.splice(0).filter((each) => !each.includes('net::ERR_'))).toEqual([]);

    await page.getByText('Change or cancel').click();
    const last = page.locator('main details details').last();
    await last.locator('summary').click();
    await last.getByRole('button', { name: /^Give back this stop free/ }).click();
    await last.getByRole('button', { name: 'Yes, give it back' }).click();
    await expect(states.last()).toHaveText('given back');
    await expect(code(page)).toHaveText(typed);
    await page.getByRole('button', { name: /^Cancel the whole trip (free|costs up to)/ }).click();
    await page.getByRole('button', { name: 'Yes, cancel' }).click();
    await expect(page.getByRole('heading', { name: 'This trip is over.' })).toBeVisible();
    await expect(states).toHaveText(Array<string>(stops).fill('given back'));

    await tab(page, 'Trips');
    await expect(page.getByRole('main').getByRole('listitem')).toContainText('given back');
    await glance(page, 'your trips');
    await tab(page, 'Car');
    await expect(page.getByText(/^Signed in as .*phone-7/)).toBeVisible();
    await glance(page, 'your car');
  });

  test('who comes second can wait, for all to see, and leave the list', async ({
    page, browser, companies: [company],
  }) => {
    const first = await another(browser);
    await Promise.all([signIn(first, company, 'phone-3'), signIn(page, company, 'phone-4')]);
    await Promise.all([plan(first, '24'), plan(page, '24')]);
    await reserve(first);
    await expect(code(first)).toBeVisible();
    await reserve(page);
    await page.getByRole('button', { name: 'Wait for these stops' }).click();
    await expect(page.getByRole('button', { name: 'Leave the list' })).toBeVisible();
    await looksWellNow(page, 'a trip that waits');

    await first.goto(`${company.address}/#/waiting`);
    const list = first.getByRole('region', { name: 'Who waits now' });
    await expect(list.getByText('Your browser checked these trips and their order')).toBeVisible();
    const own = list.getByRole('listitem').filter({ hasText: company.name });
    await expect(own).toHaveCount(1);
    await expect(first.getByRole('row').filter({ hasText: company.name })).toBeVisible();
    await glance(first, 'the waiting list');

    await page.getByRole('button', { name: 'Leave the list' }).click();
    await expect(page.getByRole('heading', { name: 'On the waiting list' })).toHaveCount(0);
    await expect(page.getByRole('heading', { name: 'Where to?' })).toBeVisible();
    await expect(own).toHaveCount(0);
    await first.context().close();
  });
});

/** A trip of some stops, with what can be changed about the first one open. */
async function changes(page: Page, company: Company, car: string, inHours: string) {
  await signIn(page, company, car);
  await plan(page, inHours);
  await reserve(page);
  await expect(code(page)).toBeVisible();
  await page.getByText('Change or cancel').click();
  const stop = page.locator('main details details').first();
  await stop.locator('summary').click();
  return stop;
}

test('a driver stays longer at a stop, and misses it', async ({ page, companies: [company] }) => {
  const stop = await changes(page, company, 'phone-5', '8');
  const longer = stop.getByRole('button', { name: /^Stay until/ }).first();
  const until = /until ([\d:]+)/.exec(await longer.innerText())?.[1] ?? '';
  await longer.click();
  await looksWellNow(page, 'a stop that is about to be longer');
  await stop.getByRole('button', { name: 'Yes, stay longer' }).click();
  await expect(page.getByText(`It is yours until ${until}.`)).toBeVisible();
  // A stop that ends after midnight names that day.
  await expect(page.locator('.next')).toContainText(new RegExp(`–[^·]*${until}`));
  // The next change is where the driver was.
  await expect(stop.getByRole('button', { name: /^Stay until/ }).first()).toBeVisible();

  // Each look is six seconds later for the page: an hour of this network's clock.
  const typed = await code(page).innerText();
  const first = page.locator('main ol > li .spread > span').first();
  let wallMs = Date.now();
  await expect.poll(async () => {
    await page.clock.setFixedTime((wallMs += 6_000));
    return first.innerText();
  }, { intervals: [500] }).toBe('time is over');
  await expect(code(page).filter({ hasText: typed })).toHaveCount(0);
});

test('a driver charges elsewhere instead', async ({ page, companies: [company] }) => {
  const stop = await changes(page, company, 'phone-6', '4');
  const before = await page.locator('.next .mono').first().innerText();
  const typed = await code(page).innerText();
  await stop.getByRole('button', { name: /^Instead/ }).first().click();
  await looksWellNow(page, 'a stop that is about to be replaced');
  await stop.getByRole('button', { name: 'Yes, charge there' }).click();
  await expect(page.getByText(/^You charge at .+ now\.$/)).toBeVisible();
  await expect(page.locator('.next .mono').first()).not.toHaveText(before);
  await expect(code(page)).not.toHaveText(typed);
  // All stops are still there, and what the new one costs to give back is known.
  await expect(page.locator('main ol > li')).toHaveCount(await page.locator('main details details').count());
  await expect(page.getByText('what it costs is not known now')).toHaveCount(0);
});

test('a car charges now, and its driver checks the bill', async ({ page, companies }) => {
  const [company] = companies;
  await signIn(page, company, 'phone-2');
  await page.getByRole('link', { name: 'Charge now' }).click();
  await page.getByRole('searchbox').fill('messias');
  await expect(page.locator('main li')).toHaveCount(1);
  await looksWellNow(page, 'sites');
  await page.locator('main li a').click();
  // Slow, so that its time is long; the network's own cars want the fast ones.
  await page.getByRole('radio', { name: /22 kW/ }).check();
  await page.getByLabel('How much').fill('60');
  await looksWellNow(page, 'a site');
  await page.getByRole('button', { name: 'Start here' }).click();
  const typed = (await code(page).innerText()).replaceAll(' ', '');
  const evse = await page.locator('.next > p .mono').innerText();
  const charged = plugIn(company, evse, typed);
  await expect(page.getByText('kWh so far')).toBeVisible();
  expect(await charged).toContain('and unplugged');
  await expect(page.getByRole('heading', { name: 'This trip is over.' })).toBeVisible();
  await expect(page.getByText(/^15\.\d kWh, R\$/)).toBeVisible();
  await page.getByRole('link', { name: 'Check it yourself' }).first().click();
  await expect(page.getByText('This browser recomputed it')).toBeVisible();
  await glance(page, 'a bill');
});
