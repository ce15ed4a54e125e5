// The driver app on a phone: planning, reserving, changing and driving a trip.
import type { Browser, Page } from '@playwright/test';
import { localInput } from '../shared/zones';
import { plugIn } from './cable';
import { ask, tomada } from './control';
import { firstContent, scriptBytes } from './measure';
import type { Company } from './network';
import {
  button, choose, code, dialog, fact, heading, next, review, states, tab, viewport,
} from './phone';
import { expect, glance, requireLong, serviceWorkerTest, test, useLanguage } from './test';
import { untilCaughtUp } from './wait';

test.use({ viewport });

/** Compressed: everything that is loaded before a signed-in driver sees their trip. */
const scriptBytesMax = 200_000;

/** Each test has its own car, because all tests share the network. */
async function signIn(page: Page, { address, data }: Company, car: string): Promise<void> {
  const link = await tomada('car', 'link', `car/${car}`, '--data', data, '--page', address);
  await page.goto(/http\S+/.exec(link)?.[0] ?? '');
  await tab(page, 'Plan');
}

async function fill(page: Page, from: string, to: string): Promise<void> {
  await choose(page, 'From', from);
  await choose(page, 'To', to);
  await page.getByLabel('Vehicle').selectOption('BYD Dolphin 44.9 kWh');
  await page.getByRole('combobox', { name: 'Departure' }).selectOption('24');
}

async function reserve(page: Page): Promise<void> {
  await review(page);
  await button(page, /^Reserve \d/).click();
}

interface PublicLeg { leg: string; evse: string; state: string }

async function legsOf(page: Page, { address }: Company): Promise<PublicLeg[]> {
  const record = await page.getByRole('link', { name: 'Public record' }).getAttribute('href');
  const id = record!.slice(-64);
  const { legs } = await (await fetch(`${address}/v1/trips/${id}`)).json() as { legs: PublicLeg[] };
  return legs.map((each, i) => ({ ...each, leg: `${id}/${i + 1}` }));
}

async function another(browser: Browser): Promise<Page> {
  return (await browser.newContext({ viewport })).newPage();
}

/** Opens the app in another browser, with the driver of a page. */
async function secondPhone(browser: Browser, page: Page, { address }: Company): Promise<Page> {
  const context = await browser.newContext({ viewport, storageState: await page.context().storageState() });
  const phone = await context.newPage();
  await phone.goto(`${address}/drive`);
  return phone;
}

serviceWorkerTest('a trip and its cancellation survive tabs, reloads, no signal and cleared storage', async ({
  page, context, complaints, companies: [company],
}) => {
  await signIn(page, company, 'trip-1');
  const other = await context.newPage();
  await other.goto(`${company.address}/drive#/activity`);
  await expect(other.getByText('No trips yet')).toBeVisible();

  await fill(page, 'Salvador', 'Recife');
  await button(page, 'Add via point').click();
  await choose(page, 'Via point 1', 'Aracaju');
  await page.getByLabel('Battery on arrival').fill('30');
  await expect(page.getByLabel('Temperature')).toHaveValue('');
  await page.getByLabel('Load').fill('200');
  await page.getByLabel('Top speed').fill('110');
  await page.getByLabel('Usable battery').fill('42');
  await glance(page, 'the trip form');
  await button(page, 'Find routes').click();
  await expect(page.getByText(/^Via Aracaju at/)).toBeVisible();
  await expect(page.getByText(/^Planned for 3\d °C/))
    .toContainText('a load of 200 kg, at most 110 km/h and a battery of 42.0 kWh');
  expect(parseInt(await page.locator('.battery').last().innerText())).toBeGreaterThanOrEqual(30);
  const routes = await page.getByRole('radiogroup').locator('label').allInnerTexts();
  expect([...new Set(routes)]).toEqual(routes);
  const target =
    /→ (\d+%)/.exec(await page.locator('.stop .battery').first().innerText())?.[1] ?? '';
  const count = await page.locator('.stop').count();
  await glance(page, 'routes');

  await test.step('a reload right after Reserve opens the trip', async () => {
    await reserve(page);
    await page.goto('about:blank');
    await page.goto(`${company.address}/drive`);
    await expect(heading(page, 'Salvador → Recife')).toBeVisible();
    await expect(states(page)).toHaveText(Array<string>(count).fill('Reserved'));
    await expect(page.getByText(/^Arrival .+ with \d+%$/)).toBeVisible();
    await expect(next(page)).toContainText(`Charge to ${target} here`);
    await expect(next(page).getByRole('link', { name: 'Navigate' }))
      .toHaveAttribute('href', /-\d+\.\d+/);
    await glance(page, 'a trip');
  });

  await test.step('the tabs fit, also after a narrower window', async () => {
    const tabs = page.locator('nav.bottom');
    for (const language of ['pt-BR', 'en'] as const) {
      await useLanguage(page, language);
      for (const width of [120, viewport.width]) {
        await page.setViewportSize({ ...viewport, width });
        await expect.poll(() => tabs.evaluate((nav) => nav.scrollWidth > nav.clientWidth))
          .toBe(width < viewport.width);
      }
      await expect(tabs).not.toHaveClass(/before|after/);
    }
  });
  const typed = await code(page).textContent() ?? '';
  const place = await next(page).locator('h2, h2 + p').allInnerTexts();

  await test.step('a second tab has the trip, and can change it', async () => {
    await expect(other.getByRole('list', { name: 'Trips' }).getByRole('link')).toHaveCount(1);
    await other.getByRole('link', { name: /^Salvador → Recife/ }).click();
    await expect(code(other)).toHaveText(typed);
    await other.getByText('Details and changes').last().click();
    await button(other, 'Cancel stop').last().click();
    await button(other, 'Cancel reservation').click();
    await expect(states(page).last()).toHaveText('Canceled');
    await other.close();
  });

  await test.step('cleared storage loses nothing', async () => {
    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(heading(page, 'Salvador → Recife')).toBeVisible();
    await expect(code(page)).toHaveText(typed);
  });

  await test.step('offline, the stop has its name, and a cancellation waits', async () => {
    await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
    await context.setOffline(true);
    await page.reload();
    await expect(page.getByText('You are offline.')).toBeVisible();
    await expect(next(page).locator('h2, h2 + p')).toHaveText(place);
    await expect(code(page)).toHaveText(typed);
    await button(page, 'Cancel trip').click();
    await expect(dialog(page)).toContainText('No fee');
    await button(dialog(page), /^Cancel reservation/).click();
    await page.reload();
    await expect(page.getByText(/Confirming your cancellation…\s+It has not been confirmed/))
      .toBeVisible();
    await context.setOffline(false);
    await expect(heading(page, 'Chargers nearby')).toBeAttached();
    await expect(page.getByText('Your trip is canceled.')).toBeVisible();
    await tab(page, 'Activity');
    await page.getByRole('link', { name: /^Salvador → Recife.*Canceled/ }).click();
    expect((await legsOf(page, company)).map((each) => each.state))
      .toEqual(Array<string>(count).fill('CANCELED'));
    expect(complaints.splice(0).filter((each) => !each.includes('net::ERR_'))).toEqual([]);
  });
});

test('the first load is small', async ({ page, companies: [company] }) => {
  await signIn(page, company, 'trip-2');
  await page.goto('about:blank');
  await page.goto(`${company.address}/drive#/activity`);
  // This text needs a reply, so the MQTT client has been loaded.
  await expect(page.getByText('No trips yet')).toBeVisible();
  await firstContent(page, '/drive');
  const bytes = await scriptBytes(page, 'the driver app');
  expect(bytes).toBeGreaterThan(0);
  expect(bytes).toBeLessThanOrEqual(scriptBytesMax);
});

test('a lost stop is replaced, extended and missed', async ({ page, companies }) => {
  const [company] = companies;
  await signIn(page, company, 'trip-3');
  await fill(page, 'Catu', 'Maceió');
  await page.getByLabel('Battery at departure').fill('1');
  await button(page, 'Find routes').click();
  await useLanguage(page, 'pt-BR');
  await expect(page.getByRole('alert')).toContainText(/Saia com pelo menos \d+% de bateria/);
  await useLanguage(page, 'en');

  // The first stop is in Salvador, where other chargers are near.
  await choose(page, 'From', 'Salvador');
  await choose(page, 'To', 'Alagoinhas');
  await page.getByLabel('Battery at departure').fill('12');
  await button(page, 'Find routes').click();
  await reserve(page);
  const typed = await code(page).textContent() ?? '';

  const [{ leg, evse } = { leg: '', evse: '' }] = await legsOf(page, company);
  const owner = companies[['br-aaa', 'br-bbb', 'br-ccc'].indexOf(evse.slice(0, 6))] ?? company;
  const { ledgerNow: at } = await ask(owner, '/status') as { ledgerNow: string };
  await ask(owner, '/transactions', {
    kind: 'BreakLeg', body: { break: { leg, evse, reason: 'FAULTED', at } },
  });
  for (const name of ['Map', 'Plan', 'Activity', 'Account']) {
    await tab(page, name);
    await expect(page.getByRole('alert')).toContainText('The operator canceled your reservation');
  }
  await glance(page, 'an alert on another tab');
  await page.getByRole('link', { name: 'View trip' }).click();
  await button(page, 'Choose another charger').click();
  await expect(dialog(page).locator('label').first()).toContainText(/\d\d:\d\d/);
  const maximum = await fact(dialog(page), 'Maximum').innerText();
  await glance(page, 'other chargers');
  await button(page, 'Reserve this charger').click();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(states(page).first()).toHaveText('Reserved');
  await expect(code(page)).not.toHaveText(typed);
  await expect(fact(next(page), 'Maximum')).toHaveText(maximum);

  await button(next(page), 'Add time or energy').click();
  const [, limit = '', higher = ''] = /limit to (.+)\s+New maximum: (.+)/
    .exec(await dialog(page).locator('label').first().innerText()) ?? [];
  await button(page, 'Confirm change').click();
  await expect(fact(next(page), 'Energy limit')).toHaveText(limit);
  await expect(fact(next(page), 'Maximum')).toHaveText(higher);

  // For the page, ten minutes are four days of this network's clock.
  await page.clock.setFixedTime(Date.now() + 600_000);
  await expect(states(page).first()).toHaveText('Not used');
  await expect(next(page)).toHaveCount(0);
  await tab(page, 'Activity');
  await expect(page.getByRole('link', { name: /^Salvador → Alagoinhas.*Not used/ })).toBeVisible();
});

test('a double tap reserves once, and a second phone shows a delay and a longer stay', async ({
  page, browser, companies: [company],
}) => {
  await signIn(page, company, 'trip-phones');
  const other = await secondPhone(browser, page, company);
  await fill(page, 'Aracaju', 'Recife');
  const { ledgerNow } = await ask(company, '/status') as { ledgerNow: string };
  await page.getByRole('combobox', { name: 'Departure' }).selectOption('date');
  await page.getByLabel('Date and time')
    .fill(new Date(Date.parse(ledgerNow) + 15 * 86_400_000).toISOString().slice(0, 16));
  await button(page, 'Find routes').click();
  await review(page);
  // The dialog closes, and the second tap lands on the tab bar.
  await button(page, /^Reserve \d/).dblclick({ delay: 50 });
  await expect(next(page)).toBeVisible();
  await expect(page).toHaveURL(/#\/trips\//);

  const arrival = (each: Page) => each.getByText(/^Arrival .+ with \d+%$/);
  const onTime = await arrival(other).innerText();
  await button(page, 'I am running late').click();
  await dialog(page).getByLabel('When will you arrive').selectOption({ index: 1 });
  await button(dialog(page), /^(Report delay|Confirm change)$/).click();
  const reported = await page.getByText(/^Delay reported/).innerText();
  await expect(other.getByText(reported)).toBeVisible();
  await expect(arrival(other)).not.toHaveText(onTime);
  await expect(arrival(page)).toHaveText(await arrival(other).innerText());
  await glance(other, 'a reported delay');

  await button(next(page), 'Add time or energy').click();
  await dialog(page).getByRole('radio').last().check();
  await expect(dialog(page)).toContainText('if you then also change other stops');
  await button(page, 'Confirm change').click();
  await expect(button(other, 'Review changes')).toBeVisible();
  await other.context().close();
});

test('a lost stop that one phone cancels raises no more alert on the other', async ({
  page, browser, companies: [owner, company],
}) => {
  await signIn(page, company, 'trip-dropped');
  const other = await secondPhone(browser, page, company);
  // No other charger is near this one.
  await page.goto(`${company.address}/drive#/location/br-aaa/serrinha-br-116`);
  await button(page, 'Reserve for later').click();
  const { ledgerNow } = await ask(owner, '/status') as { ledgerNow: string };
  await dialog(page).getByLabel('Start').fill(localInput(Date.parse(ledgerNow) + 22 * 86_400_000));
  await button(dialog(page), 'Reserve').click();
  const [{ leg, evse } = { leg: '', evse: '' }] = await legsOf(page, company);
  const { ledgerNow: at } = await ask(owner, '/status') as { ledgerNow: string };
  await ask(owner, '/transactions', { kind: 'BreakLeg', body: { break: { leg, evse, reason: 'FAULTED', at } } });
  await tab(other, 'Account');
  await expect(other.getByRole('alert')).toContainText('The operator canceled your reservation');

  // There is no route to plan again.
  await expect(page.getByRole('alert').getByRole('link', { name: 'Find a charger' }))
    .toHaveAttribute('href', '#/map');
  await button(page.getByRole('alert'), 'Cancel stop').click();
  await button(dialog(page), 'Cancel stop').click();
  await expect(states(page)).toHaveText(['Canceled by the operator']);
  await expect(other.getByRole('alert')).toHaveCount(0);
  await other.context().close();
});

test('a changed trip is checked and planned again, and one charger is reserved', async ({
  page, companies: [company],
}) => {
  requireLong();
  const arrival = page.getByText(/^Arrival .+ with \d+%$/);
  await signIn(page, company, 'trip-7');
  await fill(page, 'Salvador', 'Recife');
  const { ledgerNow } = await ask(company, '/status') as { ledgerNow: string };
  const inDays = (days: number) =>
    `${new Date(Date.parse(ledgerNow) + days * 86_400_000).toISOString().slice(0, 10)}T09:00`;
  await page.getByRole('combobox', { name: 'Departure' }).selectOption('date');
  await page.getByLabel('Date and time').fill(inDays(20));
  await page.getByLabel('Temperature').fill('25');
  await button(page, 'Find routes').click();
  await reserve(page);
  const onTime = await arrival.innerText();
  const count = await states(page).count();

  await test.step('a short delay moves no stop', async () => {
    await button(page, 'I am running late').click();
    await expect(dialog(page)).toContainText('You would arrive in Recife');
    await expect(dialog(page)).not.toContainText('Replaces your reservation');
    await expect(button(page, 'Report delay')).toBeEnabled();
    await glance(page, 'a short delay');
  });

  await test.step('a late driver moves all stops on the terms shown', async () => {
    const estimate = await fact(next(page), 'Estimate').innerText();
    await dialog(page).getByLabel('When will you arrive').selectOption({ index: 6 });
    await expect(dialog(page)).toContainText('There is no fee if you confirm now');
    await expect(fact(dialog(page), 'Reserved for')).toHaveCount(count);
    const window = await fact(dialog(page), 'Reserved for').first().innerText();
    const maximum = await fact(dialog(page), 'Maximum').first().innerText();
    await glance(page, 'running late');
    await button(page, 'Confirm change').click();
    await expect(fact(next(page), 'Reserved for')).toHaveText(window);
    await expect(fact(next(page), 'Maximum')).toHaveText(maximum);
    await expect(states(page)).toHaveText(Array<string>(count).fill('Reserved'));
    await expect(arrival).not.toHaveText(onTime);
    const amountOf = (text: string) => Number(text.replace(/[^\d.]/g, ''));
    expect(amountOf(await fact(next(page), 'Estimate').innerText())).toBeCloseTo(amountOf(estimate), 0);
  });
  const planned = await arrival.innerText();

  await test.step('a longer stay warns, and the later stops move', async () => {
    await button(next(page), 'Add time or energy').click();
    await dialog(page).getByRole('radio').last().check();
    await expect(dialog(page)).toContainText('if you then also change other stops');
    await glance(page, 'a stay that is too long');
    await button(page, 'Confirm change').click();
    await expect(button(page, 'Review changes')).toBeVisible();
    await expect(arrival).toHaveCount(0);
    await glance(page, 'a trip that is too late');
    await button(page, 'Review changes').click();
    await expect(dialog(page)).toContainText('You would arrive in Recife');
    await glance(page, 'moved stops');
    await button(page, 'Confirm change').click();
    await expect(arrival).toBeVisible();
    await expect(arrival).not.toHaveText(planned);
    await expect(states(page)).toHaveText(Array<string>(count).fill('Reserved'));
    await expect(page.getByRole('alert')).toHaveCount(0);
  });

  await test.step('a necessary stop is canceled, and the rest is planned again', async () => {
    await button(next(page), 'Cancel stop').click();
    await expect(dialog(page).getByRole('alert')).toContainText('Your battery would run out');
    await glance(page, 'a necessary stop');
    await button(page, 'Cancel reservation').click();
    await expect(states(page).first()).toHaveText('Canceled');
    await expect(page.getByRole('alert')).toContainText('Your battery would run out');
    await expect(arrival).toHaveCount(0);
    await button(page, 'Plan the rest again').click();
    await expect(page.getByText('The new plan replaces your remaining stops')).toBeVisible();
    await expect(page.getByLabel('Temperature')).toHaveValue('25');
    await glance(page, 'a new plan');
    await button(page, 'Find routes').click();
    await reserve(page);
    await expect(arrival).toBeVisible();
    await tab(page, 'Activity');
    await expect(page.getByRole('list', { name: 'Trips' }).locator('.badge'))
      .toHaveText(['Reserved', 'Canceled']);
  });

  await test.step('one charger is reserved on the terms shown, and is then taken', async () => {
    const open = async () => {
      await page.goto(`${company.address}/drive#/location/br-aaa/conde-linha-verde`);
      await button(page, 'Reserve for later').click();
      await dialog(page).getByLabel('Start').fill(inDays(25));
    };
    await open();
    await expect(fact(dialog(page), 'Reserved for')).toContainText(/0?9:00.*10:00/);
    await expect(fact(dialog(page), 'No-show or cancellation')).toHaveText('No fee');
    const estimate = await fact(dialog(page), 'Estimate').innerText();
    await glance(page, 'one charger');
    const charger = dialog(page).getByRole('combobox', { name: /^Charger/ });
    const first = await charger.inputValue();
    await dialog(page).getByLabel('This is an emergency').check();
    await button(dialog(page), 'Reserve').click();
    await expect(fact(next(page), 'Reserved for')).toContainText(/0?9:00.*10:00/);
    await expect(fact(next(page), 'Estimate')).toHaveText(estimate);
    await button(page, 'I am running late').click();
    await expect(dialog(page)).toContainText('Extends your reservation');
    await glance(page, 'running late for one stop');
    await button(page, 'Confirm change').click();
    await expect(fact(next(page), 'Reserved for')).toContainText(/0?9:00.*10:15/);
    await open();
    await expect(charger).not.toHaveValue(first);
    await charger.selectOption(first);
    await expect(button(dialog(page), 'Reserve')).toBeDisabled();
    await button(page, /^Start at .*10:15.* instead$/).click();
    await expect(button(dialog(page), 'Reserve')).toBeEnabled();
  });
});

test('a driver sees that a stop is only promised, and where it was moved', async ({
  page, companies,
}) => {
  requireLong();
  const [company] = companies;
  await signIn(page, company, 'trip-moved');
  await fill(page, 'Recife', 'Salvador');
  await button(page, 'Find routes').click();
  await reserve(page);
  const typed = await code(page).textContent() ?? '';

  const [{ leg, evse } = { leg: '', evse: '' }] = await legsOf(page, company);
  const owner = companies[['br-aaa', 'br-bbb', 'br-ccc'].indexOf(evse.slice(0, 6))] ?? company;
  const submit = (kind: string, body: object) => ask(owner, '/transactions', { kind, body });
  const { published, evse: { offerUntil } } = await ask(owner, `/evses/${evse.slice(7)}`) as {
    published: { body: object }; evse: { offerUntil: string };
  };
  const spare = `${evse}-spare`;
  await submit('PutEvse', { ...published.body, keeps: 'PROMISED' });
  await submit('PutEvse', {
    ...published.body, evse: spare, label: 'S7', stationKey: '0'.repeat(64), keeps: 'PROMISED',
  });
  await submit('SetEvseAvailability', {
    evse: spare, availability: 'AVAILABLE', validUntil: offerUntil,
  });
  await submit('MoveLeg', { leg, evse: spare });
  await submit('PutEvse', published.body);

  await expect(page.getByText(/^The operator moved your reservation at .+ to charger S7/))
    .toBeVisible();
  await expect(next(page)).toContainText('Not locked for you');
  await expect(code(page)).toHaveText(typed);
  await glance(page, 'a moved stop');
  await page.goto(`${company.address}/#/trips/${leg.slice(0, 64)}`);
  await expect(page.getByText('Moved from')).toBeVisible();
  await ask(company, '/transactions', { kind: 'CancelTrip', body: { trip: leg.slice(0, 64) } });
  await submit('WithdrawEvse', { evse: spare });
});

test('the second driver sees the other route first, or waits', async ({
  page, browser, companies: [company],
}) => {
  requireLong();
  const first = await another(browser);
  await Promise.all([signIn(first, company, 'trip-4'), signIn(page, company, 'trip-5')]);
  const { ledgerNow } = await ask(company, '/status') as { ledgerNow: string };
  const leave = new Date(Date.parse(ledgerNow) + 48 * 3_600_000).toISOString().slice(0, 16);
  for (const each of [first, page]) {
    await fill(each, 'Recife', 'Aracaju');
    await each.getByRole('combobox', { name: 'Departure' }).selectOption('date');
    await each.getByLabel('Date and time').fill(leave);
    await button(each, 'Find routes').click();
    await expect(button(each, 'Review and reserve')).toBeVisible();
  }
  // This tab keeps the first plan while the other one looks at the alternative.
  const other = await page.context().newPage();
  await other.goto(`${company.address}/drive#/plan`);
  await button(other, 'Find routes').click();
  await review(other);
  await reserve(first);
  await expect(next(first)).toBeVisible();

  await button(other, /^Reserve \d/).click();
  await expect(other.getByRole('alert')).toContainText('Another driver has reserved this charger');
  await button(other, 'View another route').click();
  await expect(other.getByRole('radio')).toHaveCount(1);
  await expect(other.locator('.stop').first()).toBeVisible();
  await expect(button(other, 'Review and reserve')).toBeEnabled();
  await other.close();

  await reserve(page);
  await button(page, 'Join the waiting list').click();
  await button(page, 'Pause for 1 hour').click();
  await expect(page.getByText('Paused until')).toBeVisible();
  await button(page, 'Resume').click();
  await glance(page, 'a trip on the waiting list');

  const explorer = await first.context().newPage();
  await explorer.goto(`${company.address}/#/waiting`);
  await expect(explorer.getByRole('main').getByRole('listitem').filter({ hasText: company.name }))
    .toHaveCount(1);

  await button(first, 'Cancel trip').click();
  await button(first, /^Cancel reservation/).click();
  await expect(next(page)).toBeVisible();
  await expect(code(page)).toBeAttached();
  await first.context().close();
});

/** This van charges only with AC power, which no simulated car of the network uses. */
async function useVan(page: Page): Promise<void> {
  await page.addInitScript(() => location.protocol === 'about:' || localStorage.setItem(
    'tomada.drive.vehicle',
    JSON.stringify({
      id: 'van', name: 'Van', batteryWh: 200_000, acPowerMaxW: 11_000, connectors: ['IEC_62196_T2'],
      consumption: { rollingWhPerKm: 46, airWhPerKmAt100: 96, auxiliaryW: 1000 },
      dcCurve: [0, 1000].map((socPermille) => ({ socPermille, powerW: 11_000 })),
    }),
  ));
}

/** Plans a trip for which the van must charge at the start. */
async function planVan(page: Page, from: string, to: string): Promise<void> {
  await choose(page, 'From', from);
  await choose(page, 'To', to);
  await page.getByLabel('Battery at departure').fill('11');
  await page.getByRole('combobox', { name: 'Route' }).selectOption('FEWEST_STOPS');
  await page.getByRole('combobox', { name: 'Departure' }).selectOption('12');
  await button(page, 'Find routes').click();
}

/** Starts the charger whose page is open, and charges until the trip's page shows the energy. */
async function chargeAdHoc(page: Page, company: Company, isReserved = false): Promise<void> {
  const terms = page.getByText('the reserved price and limits do not apply');
  await expect(button(page, 'Start charging')).toBeEnabled();
  await expect(terms).toHaveCount(Number(isReserved));
  const evse = decodeURIComponent(page.url().split('#/charge/')[1] ?? '');
  await button(page, 'Start charging').click();
  await expect(heading(page, 'Plug in your car')).toBeVisible();
  const car = await plugIn(company, evse);
  try {
    car.draw(12_000, 22_000);
    await expect(page.getByText('12.0 kWh', { exact: true })).toBeVisible();
    await expect(page.getByText(/^Charge to \d+% here/)).toBeInViewport();
    await expect(page.getByText('Maximum', { exact: true }).filter({ visible: true }))
      .toHaveCount(1);
    await expect(terms).toHaveCount(Number(isReserved));
    await glance(page, 'an ad hoc session on a trip');
  } finally {
    car.unplug();
  }
}

test('a driver who charges early has her reservation canceled', async ({ page, companies: [company] }) => {
  await useVan(page);
  await signIn(page, company, 'trip-early');
  await planVan(page, 'Alagoinhas', 'Catu');
  await reserve(page);
  await expect(next(page)).toBeVisible();
  const trip = page.url();
  await page.getByRole('link', { name: 'Already there? Start early' }).click();
  await chargeAdHoc(page, company, true);

  await expect(heading(page, 'Charging ended')).toBeVisible();
  await page.goto(trip);
  await expect(states(page)).toHaveText(['Completed']);
  expect((await legsOf(page, company)).map((each) => each.state)).toEqual(['CANCELED']);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a trip without any reservation stays on the phone', async ({ page, companies: [company, owner] }) => {
  const published = await ask(owner, '/published') as { kind: string; body: { location?: string } }[];
  for (const { kind, body } of published) {
    if (kind === 'PutEvse' && body.location === 'br-bbb/penedo-centro') {
      await ask(owner, '/transactions', { kind, body: { ...body, keeps: 'NONE' } });
    }
  }
  await untilCaughtUp(company, owner);
  await useVan(page);
  await signIn(page, company, 'trip-unreserved');
  await planVan(page, 'Penedo', 'Propriá');
  await expect(page.locator('.stop').first()).toContainText('Not reserved');
  await glance(page, 'a plan without a reservation');
  await button(page, 'Review trip').click();
  await glance(page, 'its review');
  await button(page, 'Save trip').click();
  await expect(states(page)).toHaveText(['Not reserved']);
  const trip = page.url();
  await page.reload();
  const start = next(page).getByRole('link', { name: 'See the price and start' });
  await expect(start).toBeInViewport();
  await glance(page, 'a trip without a reservation');
  await start.click();
  await chargeAdHoc(page, company);

  await expect(heading(page, 'Charging ended')).toBeVisible();
  await page.goto(trip);
  await expect(states(page)).toHaveText(['Completed']);
});

/** Gives some chargers a tariff of their own, with every kind of fee. A tax rate is added to its prices. */
async function publishFees(
  owner: Company, energyMicros: number, evses = 'br-aaa/praia-do-forte', vatMicros?: number,
): Promise<void> {
  const id = `${evses}-fees`;
  const { timeZones } = await ask(owner, '/tariffs') as { timeZones: string };
  const price = (type: string, priceMicros: number) => ({ type, priceMicros, vatMicros, stepSize: 1 });
  const elements = [
    {
      components: [price('FLAT', 30_000_000)],
      restrictions: { reservation: 'RESERVATION_EXPIRES', days: [] },
    },
    { components: [price('ENERGY', energyMicros), price('PARKING_TIME', 6_000_000)] },
  ];
  await ask(owner, '/transactions', {
    kind: 'PutOcpiTariff',
    body: { id, tariff: { currency: 'BRL', taxIncluded: vatMicros ? 'NO' : 'YES', elements, timeZones } },
  });
  const published =
    await ask(owner, '/published') as { kind: string; body: { evse?: string } }[];
  for (const { kind, body } of published) {
    if (kind === 'PutEvse' && body.evse?.startsWith(evses)) {
      await ask(owner, '/transactions', { kind, body: { ...body, tariff: id } });
    }
  }
}

test('a driver sees every fee, and a new price stops the reservation', async ({
  page, companies: [owner, company],
}) => {
  await useVan(page);
  await publishFees(owner, 1_990_000);
  await untilCaughtUp(company, owner);
  await signIn(page, company, 'trip-6');
  await choose(page, 'From', 'Praia do Forte');
  await choose(page, 'To', 'Lauro de Freitas');
  await page.getByLabel('Battery at departure').fill('11');
  await page.getByLabel('Battery on arrival').fill('30');
  await page.getByRole('combobox', { name: 'Route' }).selectOption('FEWEST_STOPS');
  await page.getByRole('combobox', { name: 'Departure' }).selectOption('24');
  await button(page, 'Find routes').click();

  await review(page);
  await expect(fact(dialog(page), 'No-show fee')).toHaveText('R$30.00');
  await expect(fact(dialog(page), 'Cancellation'))
    .toHaveText(/^No fee until .+, then up to R\$30\.00$/);
  await expect(dialog(page)).toContainText(/Parking fee.*R\$6\.00\/h/);
  await glance(page, 'the review of a reservation');
  await publishFees(owner, 2_090_000);
  await untilCaughtUp(company, owner);
  await button(page, 'Reserve 1 stop').click();
  await expect(page.getByRole('alert')).toContainText('The operator has changed the price.');
});

test('a freed stop raises an alert, and its fee is the one on its receipt', async ({
  page, companies: [company, , owner],
}) => {
  const location = 'br-ccc/caruaru-br-232';
  await publishFees(owner, 2_190_000, location, 100_000);
  await untilCaughtUp(company, owner);
  await signIn(page, company, 'trip-freed');
  await page.goto(`${company.address}/drive#/location/${location}`);
  await button(page, 'Reserve for later').click();
  const now = async () => (await ask(owner, '/status') as { ledgerNow: string }).ledgerNow;
  const fromMs = (Math.floor(Date.parse(await now()) / 3_600_000) + 4) * 3_600_000;
  await dialog(page).getByLabel('Start').fill(localInput(fromMs, 'America/Recife'));
  await dialog(page).locator('select').last().selectOption('720');
  await button(dialog(page), 'Reserve').click();
  await expect(fact(next(page), 'No-show fee')).toHaveText('R$33.00');
  const [{ leg, evse } = { leg: '', evse: '' }] = await legsOf(page, company);

  await tab(page, 'Map');
  await expect.poll(async () => Date.parse(await now())).toBeGreaterThan(fromMs + 20 * 60_000);
  await ask(owner, '/no-shows', { evse });
  await expect(page.getByRole('alert')).toContainText('The operator released your charger');
  await tab(page, 'Trip');
  const stops = page.getByRole('list', { name: 'Stops' });
  await expect(stops).toContainText('Fee billed: R$33.00');
  await glance(page, 'a freed stop');
  // The alternatives begin at once, so this network's clock can pass them before a confirmation.
  await expect(button(page, 'Choose another charger')).toBeEnabled();

  const receipt = page.getByRole('article');
  const reason = 'You had not arrived, so the operator released the charger';
  await stops.getByRole('link', { name: 'Receipt' }).first().click();
  await expect(receipt).toContainText(reason);
  await page.goBack();

  await ask(owner, '/transactions', {
    kind: 'CreditCdr', body: { session: leg },
  });
  await expect(stops).toContainText('Fee of R$33.00 refunded');
  await stops.getByRole('link', { name: 'Receipt' }).first().click();
  await expect(receipt).toContainText(/No-show fee\s*R\$33\.00\s*Refund\s*-R\$33\.00\s*Total\s*R\$0\.00/);
  await expect(receipt).not.toContainText(reason);
  await glance(page, 'the receipt of a fee');
});

test('a receipt at the own provider has the price that the start showed', async ({
  page, companies: [, , company],
}) => {
  const evse = 'br-ccc/maragogi-al-101-1';
  await publishFees(company, 2_190_000, evse, 100_000);
  await signIn(page, company, 'trip-own');
  await page.goto(`${company.address}/drive#/charge/${evse}`);
  await expect(page.getByText('R$2.409/kWh')).toBeVisible();
  await button(page, 'Start charging').click();
  await expect(heading(page, 'Plug in your car')).toBeVisible();
  const car = await plugIn(company, evse);
  try {
    car.draw(2000, 11_000);
    await expect(page.getByText('2.0 kWh', { exact: true })).toBeVisible();
  } finally {
    car.unplug();
  }
  await page.getByRole('link', { name: 'View receipt' }).click();
  await expect(page.getByRole('region', { name: 'Price details' })).toContainText('2 kWh × R$2.409/kWh');
  await glance(page, 'a receipt with tax');
});
