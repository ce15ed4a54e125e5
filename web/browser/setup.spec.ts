// An empty company gets to its first CDR with only the staff app and a simulated OCPP station.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { Charger } from './charger';
import { ask, setClockFactor } from './control';
import { environment, executable, prefix, type Company } from './network';
import { initNode, startAll } from './node';
import * as app from './phone';
import { reservePort } from './ports';
import { readRestricted, restrictAudit } from './restricted';
import { expect, glance, isLong, test } from './test';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('main').getByRole('button', { name });
const follow = (page: Page, name: string) =>
  page.getByRole('main').getByRole('link', { name, exact: true }).first().click();
const open = (page: Page, hash: string) => page.evaluate((to) => (location.hash = to), hash);
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const setting = (page: Page, name: string) =>
  page.locator(`dt:text-is("${name}") + dd code`).innerText();

/** A new network on the real clock. The page shows the staff app of its first company. */
const newNetwork = (...names: string[]) => test.extend<{ members: [Company, ...Company[]] }>({
  members: async ({ page }, use) => {
    const folder = await mkdtemp(join(tmpdir(), 'tomada-setup-'));
    const nodes = await Promise.all(
      names.map((name, i) => initNode(folder, name, i, '--founders', String(names.length),
        '--simulated')));
    const members = nodes.map((node) => node.company) as [Company, ...Company[]];
    try {
      await startAll(nodes);
      const { address } = await ask(members[0], '/links', { roles: [] }) as { address: string };
      await page.goto(address);
      await expect(page.getByRole('heading', { name: 'Get ready for your first charge' }))
        .toBeVisible();
      await use(members);
    } finally {
      await page.goto('about:blank');
      await Promise.all(nodes.map((node) => node.kill()));
      await rm(folder, { recursive: true });
    }
  },
});

async function addLocation(page: Page): Promise<void> {
  await follow(page, 'Add location');
  await page.getByLabel(/^Name/).fill('<b>Posto</b> São João');
  await page.getByLabel('Street address').fill('BR-324, km 12');
  await page.getByLabel('City', { exact: true }).fill('Salvador');
  await page.getByLabel(/^Coordinates/).fill('-12.9, -38.4');
  await page.getByLabel(/^Coordinates/).blur();
  await page.getByLabel('Map for choosing the position').click({ position: { x: 150, y: 110 } });
  await expect(page.getByLabel(/^Coordinates/)).toHaveValue(/^-12\.8\d{5}, -38\.4\d{5}$/);
  await glance(page, 'a new location');
  await button(page, 'Save location').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('<b>Posto</b> São João');
}

async function addTariff(page: Page): Promise<void> {
  await open(page, '#/tariffs/new');
  await page.getByLabel(/^Name/).fill('Padrão');
  await page.getByLabel('Energy (BRL per kWh)').fill('x');
  await expect(page.getByText('Enter a price such as 2.09')).toBeVisible();
  await page.getByLabel('Energy (BRL per kWh)').fill('2,00');
  await expect(page.getByText('R$60.00')).toBeVisible();
  await button(page, 'Publish tariff').click();
  await expect(page.getByLabel('Tax rate')).toBeFocused();
  await expect(page.getByLabel('Tax base')).toHaveValue('total');
  await page.getByLabel('Tax rate').fill('20,5');
  await glance(page, 'a new tariff');
  const sent = page.waitForRequest('**/transactions*');
  await button(page, 'Publish tariff').click();
  expect((await sent).postData()).toContain('"vatMicros":257862');
  await expect(page.getByRole('row', { name: /padrao/ })).toContainText('R$2.00');
}

/** Submits the form of a charging station, and connects one with the settings that it shows. */
async function addCharger(page: Page): Promise<Charger> {
  await page.getByLabel('OCPP identity').fill('ALP-0012');
  await page.getByLabel('Accept connections from').selectOption('127.0.0.1');
  await page.getByLabel('Port', { exact: true }).fill(String(await reservePort()));
  await glance(page, 'a new charging station');
  await button(page, 'Add charging station').click();
  await expect(page.getByText('Waiting for the station…')).toBeVisible();
  const [url, password] = [await setting(page, 'Server URL'), await setting(page, 'Password')];
  const charger = await Charger.connect(url, 'ALP-0012', password);
  await expect(page.getByRole('main').getByText('Connected', { exact: true })).toBeVisible();
  return charger;
}

/** Plans a trip that needs the new station, reserves it, and starts and stops it by phone. */
async function driveTrip(
  page: Page, charger: Charger, members: [Company, ...Company[]],
): Promise<void> {
  const { button, choose, dialog, fact, heading, next, review, states, tab } = app;
  const request = (action: string) => charger.received.find((each) => each.startsWith(action));
  const terms = (within: Locator) => Promise.all(
    ['Maximum', 'Energy limit', 'Estimate'].map((name) => fact(within, name).innerText()));
  await tab(page, 'Plan');
  await choose(page, 'From', 'Salvador');
  await choose(page, 'To', 'Praia do Forte');
  await page.getByLabel('Vehicle').selectOption('BYD Dolphin 44.9 kWh');
  await page.getByLabel('Battery at departure').fill('30');
  await page.getByLabel('Battery on arrival').fill('60');
  await button(page, 'Find routes').click();
  await review(page);
  const shown = await terms(dialog(page));
  await button(page, 'Reserve 1 stop').click();
  expect(await terms(next(page))).toEqual(shown);

  // The drive to the station takes a few seconds.
  await setClockFactor(members, 120);
  await expect(button(page, 'Start charging')).toBeVisible();
  await setClockFactor(members, 1);
  await button(page, 'Start charging').click();
  await expect(heading(page, 'Plug in your car')).toBeVisible();
  await expect.poll(() => request('RemoteStartTransaction')).toBeDefined();
  await charger.start(/"idTag":"([^"]+)"/.exec(request('RemoteStartTransaction')!)![1]!);
  await charger.deliver(100, 48_000);
  await expect(fact(page.getByRole('main'), 'Power')).toHaveText('48 kW');
  await glance(page, 'a trip while charging');
  await button(page, 'Stop charging').click();
  await button(page, 'Stop now').click();
  await expect.poll(() => request('RemoteStopTransaction')).toBeDefined();
  await charger.stop();
  await expect(states(page)).toHaveText(['Completed']);
  await expect(page.getByText('0.100 kWh · billed R$1.70')).toBeVisible();
  await page.getByRole('link', { name: 'Receipt', exact: true }).click();
  await expect(page.getByRole('main')).toContainText('R$1.70');
  await expect(page.getByRole('region', { name: 'Price details' })).toBeVisible();
}

/** Bills a session that a station let an unknown card start, to a card of the partner. */
async function askToAccept(page: Page, charger: Charger, company: Company, partner: Company) {
  await charger.charge('FFFFFFFF', 180);
  await expect.poll(() => ask(company, '/cpo-sessions?review=true'))
    .toMatchObject({ items: [{ state: 'held', energyWh: 180 }] });
  await open(page, '#/sessions');
  await page.getByRole('combobox', { name: 'Show' }).selectOption('Needs review');
  const held = page.getByRole('table', { name: 'Needs review' });
  await expect(held).toContainText('No company has authorized this session.');
  await glance(page, 'the sessions to review');
  await held.getByRole('link').click();
  // A write-off is not final.
  await button(page, 'Write off').click();
  await confirm(page, 'Write off');
  await expect(page.getByText('unless you bill it again')).toBeVisible();
  await button(page, 'Bill session').click();
  await page.getByLabel(/^Amount .+ optional\)/).fill('1,25');
  await page.getByLabel('Card ID').fill('04B1B2B3');
  await expect(page.getByText('Amount to bill: R$1.25')).toBeVisible();
  await glance(page, 'billing a session');
  await confirm(page, 'Bill session');
  await expect(page.getByText(/It waits for the staff of .+ to accept R\$1\.25/)).toBeVisible();

  await expect.poll(() => ask(partner, '/session-requests')).toMatchObject({ items: [{}] });
  const other = await page.context().newPage();
  await other.goto((await ask(partner, '/links', { roles: [] }) as { address: string }).address);
  await other.getByRole('navigation', { name: 'Main navigation' })
    .getByRole('link', { name: /^Sessions/ }).click();
  await expect(other.getByRole('region', { name: 'Sessions to accept' })).toContainText('R$1.25');
  await glance(other, 'a session to accept');
  await button(other, 'Accept session').click();
  await confirm(other, 'Accept session');
  await expect.poll(() => ask(company, '/cpo-sessions?limit=1'))
    .toMatchObject({ items: [{ state: 'billed', cost: { amount: 125 } }] });
  await other.close();
}

newNetwork('Aratu', 'Baobá')('an empty company gets to its first CDR and its first trip', async ({
  page, members, browser,
}) => {
  const [company, partner] = members;
  await glance(page, 'the checklist');
  await addLocation(page);
  await addTariff(page);
  await follow(page, 'padrao');
  await page.getByLabel('Session fee (BRL)').fill('1.50');
  await page.getByLabel('Fixed amount (BRL)').fill('30');
  await expect(page.getByText('currently R$60.00')).toBeVisible();
  await glance(page, 'a tariff with new parts');
  await button(page, 'Publish tariff').click();
  await expect(page.getByRole('row', { name: /padrao/ }))
    .toContainText('Session R$1.50 · No-show R$30.00');

  await open(page, '#/');
  await expect(page.getByText('2 of 6 done')).toBeVisible();
  await follow(page, 'Add charging station');
  const charger = await addCharger(page);
  await follow(page, 'Go to dashboard');
  await follow(page, 'Add driver');
  await page.getByLabel(/^Name/).fill('Ana Conceição');
  await page.getByLabel('Card ID').fill('04:a1:b2:c3');
  await button(page, 'Add driver').click();
  await expect(page.getByRole('img', { name: 'QR code of the sign-in link' })).toBeVisible();
  await glance(page, 'a sign-in link');
  const phone = await browser.newPage({ viewport: app.viewport });
  await phone.goto(await page.getByText(/\/drive#\/link\//).innerText());
  await expect(phone.getByRole('link', { name: 'Account' })).toBeVisible();
  await follow(page, 'Go to dashboard');
  await expect(page.getByText('5 of 6 done')).toBeVisible();

  expect(await charger.authorize('FFFFFFFF')).not.toBe('Accepted');
  await expect.poll(() => charger.authorize('04A1B2C3')).toBe('Accepted');
  await charger.charge('04A1B2C3', 100);
  await expect(page.getByText(/\d of 6 done/)).toBeHidden();
  await expect(page.getByRole('link', { name: /^Revenue R\$1\.70/ })).toBeVisible();

  await test.step("a partner's card leads to the first CDR", async () => {
    const { id: driver } = await ask(partner!, '/drivers', { name: 'Bia' }) as { id: string };
    await ask(partner!, '/cards', { id: '04B1B2B3', driver });
    await expect.poll(() => charger.authorize('04B1B2B3')).toBe('Accepted');
    await charger.charge('04B1B2B3', 150);
    await expect(page.getByRole('link', { name: /^Revenue R\$3\.50/ })).toBeVisible();
    expect(await ask(company, '/cdrs')).toMatchObject({
      items: [
        { evse: 'br-aaa/alp-0012-1', energyWh: 150, total: { amount: 180, currency: 'BRL' } },
      ],
    });
  });
  await test.step('a session without a voucher', () => askToAccept(page, charger, company, partner!));
  await test.step('a vote for a restricted audit', () => restrictAudit(page, company, partner!));
  await test.step('a trip on the phone', () => driveTrip(phone, charger, members));
  await test.step('the restricted explorer', () => readRestricted(page, browser, company));

  await open(page, '#/drivers');
  await expect(page.getByRole('row', { name: /Ana Conceição/ })).toContainText('Signed in');
  await phone.close();
  await follow(page, 'Ana Conceição');
  await expect(page.getByRole('table')).toContainText('R$1.70');
  await button(page, 'Block driver').click();
  await confirm(page, 'Block driver');
  await expect(page.getByText('No access')).toBeVisible();
  await expect(page.getByText('Blocked', { exact: true })).toBeVisible();
  await glance(page, 'a driver');
  expect(await charger.authorize('04A1B2C3')).not.toBe('Accepted');
  charger.close();
});

const record = (id: string, name: string, publish: boolean) => ({
  country_code: 'BR', party_id: 'XYZ', id, publish, name, address: 'AL-101', city: 'Maceió',
  country: 'BRA', time_zone: 'America/Maceio',
  coordinates: { latitude: '-9.649', longitude: '-35.709' },
  evses: [{
    uid: `${id}-1`, status: 'AVAILABLE', physical_reference: '7190*1',
    connectors: [{
      id: '1', standard: 'IEC_62196_T2_COMBO', format: 'CABLE', power_type: 'DC', max_voltage: 500,
      max_amperage: 240, max_electric_power: 120,
    }],
  }],
});

const stateOf = (company: Company) => join(company.data, '../backend.json');

/** Starts a simulated backend. `type` sends a line to its shell. */
function startBackend(company: Company, role = 'cpo') {
  const running = spawn(executable, [
    ...prefix, 'ocpi', 'simulate', '--party', 'BR-AAA', '--role', role,
    '--state', stateOf(company),
  ], { env: environment, stdio: ['pipe', 'ignore', 'inherit'] });
  const gone = once(running, 'exit');
  return {
    type: (line: string) => running.stdin.write(`${line}\n`),
    end: () => running.kill() && gone,
  };
}

async function connectBackend(
  page: Page, company: Company, type: (line: string) => void,
): Promise<void> {
  const main = page.getByRole('main');
  await expect(page.getByRole('link', { name: 'OCPI backends' })).toHaveCount(0);
  await page.getByRole('link', { name: /^Settings/ }).click();
  await follow(page, 'Integrations');
  await follow(page, 'OCPI backends');
  await expect(page.getByText('No backend is connected')).toBeVisible();
  await follow(page, 'Add connection');
  await page.getByLabel(/^Name/).fill('main');
  await page.getByLabel('Backend’s parties').fill('BR-AAA');
  await button(page, 'Add connection').click();
  type(`register ${await setting(page, 'Versions URL')} ${await setting(page, 'Token A')}`);
  await expect(main.getByText('Online', { exact: true })).toBeVisible();
  await expect(page.getByText('Token A')).toHaveCount(0);

  await follow(page, 'Check');
  await button(page, 'Run check').click();
  await expect(page.getByText('The backend has 4 EVSE')).toBeVisible();
  await glance(page, 'the check of a backend');
  await button(page, 'Publish locations').click();
  await confirm(page, 'Publish locations');
  await expect(button(page, 'Publish locations')).toHaveCount(0);

  await expect.poll(() => ask(company, '/evses/loc1-1').catch(String)).toHaveProperty('evse');
  await open(page, '#/chargers/br-aaa%2Floc1-1');
  await expect(page.getByText('Your OCPI backend operates this charge point')).toBeVisible();
  await expect(button(page, /Edit|Restart|Stop taking reservations/)).toHaveCount(0);
  await follow(page, 'standard');
  await expect(main).toContainText(/This tariff comes from your OCPI backend[^]*R\$2\.00/);
  await expect(button(page, 'Publish tariff')).toHaveCount(0);
}

async function manageBackend(page: Page): Promise<void> {
  await open(page, '#/locations');
  await expect(page.getByText('From the backend main')).toHaveCount(2);
  await open(page, '#/locations/br-aaa%2Floc1');
  await expect(page.getByText('This location comes from your OCPI backend')).toBeVisible();
  await expect(page.getByRole('link', { name: /Edit|Add charging station/ })).toHaveCount(0);
  await follow(page, 'Open the connection main');
  await follow(page, 'Settings');
  await page.getByRole('radio', { name: /^Promised/ }).check();
  await page.getByLabel('Send missing fields as null').check();
  await glance(page, 'the settings of a backend');
  await button(page, 'Save').click();
  await expect(page.getByText('Registered roles')).toBeVisible();
  await follow(page, 'Settings');
  await expect(page.getByRole('radio', { name: /^Promised/ })).toBeChecked();
  await button(page, 'Renew tokens').click();
  await confirm(page, 'Renew tokens');
  await expect(page.getByText('The tokens were renewed.')).toBeVisible();
  await follow(page, 'Trace');
  await expect(page.getByRole('row', { name: /credentials/ }).first()).toContainText('200 · 1000');
  await glance(page, 'the trace of a backend');
  await follow(page, 'OCPI backends');
  await glance(page, 'the list of backends');
}

/** Uses the simulator's token, because the simulator itself sends only valid CDRs. */
async function sendInvalidCdr(company: Company, id: string): Promise<void> {
  const { partner } = JSON.parse(await readFile(stateOf(company), 'utf8')) as
    { partner: { token: string; endpoints: { module: string; role: string; url: string }[] } };
  const cdrs = partner.endpoints.find((each) => each.module === 'cdrs' && each.role === 'RECEIVER');
  const response = await fetch(cdrs!.url, {
    method: 'POST',
    headers: { authorization: `Token ${btoa(partner.token)}`, 'content-type': 'application/json' },
    body: JSON.stringify({ country_code: 'BR', party_id: 'AAA', id }),
  });
  expect(await response.json()).toMatchObject({ status_code: 2001 });
}

async function reviewAndRemoveBackend(page: Page, company: Company): Promise<void> {
  await sendInvalidCdr(company, 'FIRST');
  await sendInvalidCdr(company, '<b>SECOND</b>');
  await open(page, '#/');
  await page.reload();
  // The dashboard's rows move while it loads, so a click could open another one.
  const problems = '#/ocpi/connections/main/problems';
  await expect(page.getByRole('link', { name: /^Review 2 problems of the OCPI backend main/ }))
    .toHaveAttribute('href', problems);
  await open(page, problems);
  await expect(page.getByText('CDR <b>SECOND</b>')).toBeVisible();
  await glance(page, 'the problems of a backend');
  await button(page, 'Dismiss').first().click();
  await confirm(page, 'Dismiss');
  await expect(page.getByText('CDR FIRST')).toHaveCount(0);

  await button(page, 'Remove connection').click();
  await expect(page.getByText('Its 4 charge points are withdrawn')).toBeVisible();
  await confirm(page, 'Remove connection');
  await page.getByLabel('Force the removal').check();
  await confirm(page, 'Remove connection');
  await expect(page.getByText('No backend is connected')).toBeVisible();
}

newNetwork('Aratu')('staff import a feed after a preview, and connect a backend', async ({
  page, members: [company], complaints,
}) => {
  const feed = JSON.stringify([record('a', 'Posto da Praia', true), record('b', 'Depot', false)]);
  const upload = (text: string) => page.getByLabel(/^Files/)
    .setInputFiles({ name: 'feed.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await addTariff(page);
  await open(page, '#/import');
  await upload(feed.slice(0, -20));
  await expect(page.getByRole('alert')).toContainText(/is not JSON.*Nothing was imported/);
  expect(complaints.splice(0).filter((each) => !each.includes('400 (Bad Request)'))).toEqual([]);

  await upload(feed);
  await expect(page.getByText('Location: belongs to another company')).toBeVisible();
  await page.getByLabel('We operate the locations of BR-XYZ').check();
  await page.getByLabel('Tariff for charge points').selectOption('padrao');
  await expect(page.getByRole('row', { name: /Posto da Praia/ })).toContainText('New');
  await expect(page.getByText('Location: marked as not public')).toBeVisible();
  await glance(page, 'the preview of an import');
  expect(await ask(company, '/setup')).toMatchObject({ hasLocation: false });
  await button(page, 'Publish 2 records').click();
  await expect(page.getByText('The import is complete. 2 records were imported.')).toBeVisible();

  await open(page, '#/');
  const attention = page.getByRole('region', { name: 'Needs attention' });
  await expect(attention).toContainText('1 imported charge point has no charging station yet');
  await expect(attention).not.toContainText('Out of service');
  expect(await (await page.request.get(`${company.address}/v1/locations`)).json())
    .toMatchObject({ items: [{ evses: [{ hidden: true }] }] });
  await open(page, '#/settings/health');
  await expect(page.getByText('Full copy of the log')).toBeHidden();
  await page.getByText('All checks').click();
  await expect(page.getByRole('group', { name: 'All checks' })).toContainText(
    /Recent backup\s*None yet\s*Full copy of the log\s*Passed\s*Continuous backup\s*Not set up/);
  const wide = page.viewportSize()!;
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(page.getByRole('link', { name: /^Settings/ })).toBeInViewport();
  await page.setViewportSize(wide);

  await open(page, '#/chargers/br-aaa%2Fa-1');
  await expect(page.getByText('imported without a charging station')).toBeVisible();
  await expect(button(page, 'Put into service')).toHaveCount(0);
  await follow(page, 'Add charging station');
  await expect(page.getByLabel('New or published')).toHaveValue('br-aaa/a-1');
  (await addCharger(page)).close();
  expect(await ask(company, '/ocpp/chargers')).toMatchObject([{ evses: ['br-aaa/a-1'] }]);

  await open(page, '#/locations/br-aaa%2Fa/edit');
  await page.getByLabel('Open 24 hours').uncheck();
  await page.getByLabel('Monday').fill('08:00-12:00, 14:00-20:00');
  await button(page, 'Save location').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Posto da Praia');
  await page.goto(`${company.address}/#/sites/br-aaa%2Fa`);
  await expect(page.getByRole('region', { name: 'Opening hours' }))
    .toContainText(/08:00.12:00, 14:00.20:00/);

  await test.step('an OCPI backend', async () => {
    const backend = startBackend(company);
    try {
      await page.goto((await ask(company, '/links', { roles: [] }) as { address: string }).address);
      await connectBackend(page, company, backend.type);
      if (isLong) {
        await manageBackend(page);
      }
      await reviewAndRemoveBackend(page, company);
      expect(complaints.splice(0).filter((each) => !each.includes('409 (Conflict)'))).toEqual([]);
    } finally {
      await backend.end();
    }
  });
});

newNetwork('Aratu')('staff import the templates, change a selection and search', async ({
  page, members: [company],
}) => {
  async function download(name: string): Promise<string> {
    const [file] = await Promise.all([page.waitForEvent('download'), follow(page, name)]);
    return readFile(await file.path(), 'utf8');
  }
  const upload = (text: string) => page.getByLabel(/^Files/)
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await addTariff(page);
  await open(page, '#/import');
  const stations = await download('Template for stations');
  await upload(stations.replace('CCS2', 'fast'));
  await expect(page.getByRole('row', { name: /fast/ })).toContainText(/2\s*Plug\s*fast\s*Use CCS2/);
  await upload(stations);
  await page.getByLabel('Port', { exact: true }).fill(String(await reservePort()));
  await glance(page, 'the preview of a spreadsheet');
  await button(page, 'Import 4 records').click();
  await expect(page.getByText('4 records were imported')).toBeVisible();
  const [id = '', url = '', password = ''] =
    (await download('Download URLs and passwords')).split('\r\n')[1]?.split(',') ?? [];
  await expect(async () => (await Charger.connect(url, id, password)).close()).toPass();
  await follow(page, 'View locations');
  await page.getByLabel('Select Example Mall').check();
  await button(page, 'Put into service').click();
  await confirm(page, 'Put into service');
  await expect(button(page, 'Take out of service')).toBeVisible();

  await ask(company, '/plans', {
    name: 'Fleet', rules: [{ currency: 'BRL', energyBasisPoints: 12_000, otherBasisPoints: 10_000 }],
  });
  await open(page, '#/import-drivers');
  await upload(await download('Template for drivers'));
  await button(page, 'Import 3 records').click();
  await follow(page, 'View drivers');
  await page.getByLabel('Select all').check();
  await button(page, 'Change plan').click();
  await page.getByRole('dialog').getByLabel('Plan').selectOption('Fleet');
  await confirm(page, 'Change plan');
  await expect(page.getByRole('row', { name: /Ana Example/ })).toContainText('Fleet');
  await glance(page, 'a selection');

  await page.getByRole('link', { name: 'Search', exact: true }).click();
  await page.getByLabel(/^Driver, card/).fill('example');
  await expect(page.getByRole('main').getByRole('link')).toHaveText(['Ana Example', 'example-01-1', 'example-01-2']);
  await page.getByLabel(/^Driver, card/).fill('04:a2:2b:7b');
  await follow(page, '1002');
  await expect(button(page, 'Unblock')).toBeVisible();
});

newNetwork('Aratu')('staff lose no secret, repeat no action, and change a payer in one step', async ({
  page, members: [company], complaints,
}) => {
  const main = page.getByRole('main');
  const drivers: string[] = [];
  await addLocation(page);
  await addTariff(page);
  await open(page, '#/');
  await follow(page, 'Add charging station');
  const charger = await addCharger(page);

  await test.step('a lost response and a link that is left behind', async () => {
    await open(page, '#/');
    await follow(page, 'Add driver');
    await page.getByLabel(/^Name/).fill('Ana');
    await page.route('**/v1/drivers', async (route) => {
      await route.fetch();
      await route.abort();
    }, { times: 1 });
    await button(page, 'Add driver').click();
    await expect(main.getByRole('alert')).toBeVisible();
    expect(complaints.splice(0).filter((each) => !each.includes('ERR_FAILED'))).toEqual([]);
    await button(page, 'Add driver').dblclick();
    const link = await page.getByText(/\/drive#\/link\//).innerText();
    expect(await ask(company, '/drivers/search', {})).toMatchObject({ drivers: [{ name: 'Ana' }] });

    await page.goBack();
    const left = page.getByRole('region', { name: 'Sign-in link for Ana' });
    await expect(left).toContainText(link);
    await expect(main).not.toContainText('Password of the station');
    await glance(page, 'a secret that was left behind');
    const asked = page.waitForEvent('dialog');
    await page.evaluate(() => void setTimeout(() => location.reload()));
    await (await asked).dismiss();
    await button(page, 'I have saved it').click();
    await expect(left).toBeHidden();
  });

  await test.step('the session of a blocked card', async () => {
    for (const [name, card, cardLabel] of [['Bia', '04B1B2B3', '1001'], ['Caio', '04C1C2C3', '1002']]) {
      drivers.push((await ask(company, '/drivers', { name, card, cardLabel }) as { id: string }).id);
    }
    await ask(company, '/cards/blocked', { numbers: [1] });
    await charger.charge('04B1B2B3', 200);
    await expect.poll(() => ask(company, '/cpo-sessions?review=true')).toMatchObject({ items: [{ state: 'held' }] });
    await open(page, '#/sessions?show=review');
    await page.getByRole('table', { name: 'Needs review' }).getByRole('link', { name: / 20\d\d, / }).click();
    await expect(main).toContainText(/Bia\s+Card 1001/);
    await button(page, 'Bill session').click();
    await expect(page.getByText('Amount to bill: R$0.40')).toBeVisible();
    await confirm(page, 'Bill session');
    await expect(main.getByText('Completed')).toBeVisible();
  });

  await test.step('an earlier amount and another payer', async () => {
    await button(page, 'Correct session').click();
    await page.getByLabel(/^Amount .+ optional\)/).fill('0,10');
    await expect(page.getByText('Payer: Bia.')).toBeVisible();

    // A colleague decides first, so the dialog must be read again.
    const { items: [{ id }] } = await ask(company, '/cpo-sessions') as { items: [{ id: string }] };
    await ask(company, `/cpo-sessions/${id}/bill`, { note: 'Checked' });
    await page.getByRole('dialog').getByRole('button', { name: 'Correct session' }).click();
    await expect(page.getByText('This session has changed since you opened this dialog')).toBeVisible();
    await confirm(page, 'Correct session');
    await expect(main).toContainText('R$0.10');

    await button(page, 'Correct session').click();
    await page.getByLabel('Keep the amount of the earlier correction').uncheck();
    await page.getByText('Choose who pays').click();
    await page.getByLabel('Your driver or card label').fill('caio');
    await page.getByRole('button', { name: 'Caio · Card 1002' }).click();
    await expect(page.getByText('Amount to bill: R$0.40')).toBeVisible();
    await glance(page, 'another payer');
    await confirm(page, 'Correct session');
    await expect(main).toContainText(/Caio\s+Card 1002/);
    await expect.poll(async () => {
      const { lines } = await ask(company, '/journal/lines') as
        { lines: { driver: string; total: { amount: number } }[] };
      return drivers.map((id) => lines.reduce((sum, each) => sum + (each.driver === id ? each.total.amount : 0), 0));
    }).toEqual([0, 40]);
    await glance(page, 'a corrected session');
  });

  await test.step('a card is found as the pages print it', async () => {
    const session = await page.evaluate(() => location.hash);
    await open(page, '#/search');
    await page.getByLabel(/^Driver, card/).fill('Card 1002');
    await expect(main.getByRole('link')).toHaveText(['1002']);
    await open(page, '#/sessions');

    // The session is listed once, with the payer that it has now.
    await expect(main.getByRole('row', { name: /Bia|Caio/ })).toHaveText([/Caio/]);
    await main.getByRole('searchbox').fill('Card 1001');
    await expect(main.getByRole('row', { name: /Bia|Caio/ })).toHaveCount(0);
    await main.getByRole('searchbox').fill('Card 1002');
    await expect(main.getByRole('row', { name: /Caio/ })).toContainText('Completed');
    await glance(page, 'the sessions of a card');
    await open(page, session);
  });

  await test.step('a double tap confirms nothing', async () => {
    await button(page, 'Write off').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Write off' }).dispatchEvent('click', { detail: 2 });
    await confirm(page, 'Cancel');
    expect(await ask(company, '/cpo-sessions')).toMatchObject({ items: [{ state: 'recorded' }] });
  });

  await open(page, '#/finance/drivers');
  await expect(main).toContainText('This month has not ended');
  await expect(page.getByRole('link', { name: /Bill your drivers/ })).not.toContainText('Completed');
  await glance(page, 'the drivers bills of a new company');
  charger.close();
});

newNetwork('Aratu')('guests get a link to the payment provider, until the location is deleted', async ({
  page, members: [company],
}) => {
  await follow(page, 'Add location');
  await page.getByLabel(/^Name/).fill('ã'.repeat(200));
  await expect(page.getByLabel(/^Name/))
    .toHaveJSProperty('validationMessage', 'This text is too long. Remove 100 characters.');
  await addTariff(page);
  await open(page, '#/import');
  const buffer = Buffer.from(JSON.stringify(['a', 'b'].map((id) => record(id, `Posto ${id}`, true))));
  await page.getByLabel(/^Files/).setInputFiles({ name: 'feed.json', mimeType: 'application/json', buffer });
  await page.getByLabel('We operate the locations of BR-XYZ').check();
  await page.getByLabel('Tariff for charge points').selectOption('padrao');
  await button(page, 'Publish 4 records').click();
  await expect(page.getByText('The import is complete.')).toBeVisible();
  await open(page, '#/chargers/br-aaa%2Fa-1');
  await follow(page, 'Add charging station');
  (await addCharger(page)).close();

  const provider = startBackend(company, 'emsp');
  const guest = await page.context().newPage();
  try {
    await open(page, '#/ocpi');
    await follow(page, 'Add connection');
    await page.getByLabel(/^Name/).fill('terminal');
    await page.getByLabel('Backend’s parties').fill('BR-AAA');
    await page.getByLabel('Backend’s role').selectOption('Payment provider for guests');
    await button(page, 'Add connection').click();
    provider.type(`register ${await setting(page, 'Versions URL')} ${await setting(page, 'Token A')}`);
    await expect(page.getByRole('main').getByText('Online', { exact: true })).toBeVisible();
    await follow(page, 'Add the link');
    await page.getByLabel('Provider’s payment page').fill('https://pay.example/{evse_uid}');
    await glance(page, 'the settings of a payment provider');
    await button(page, 'Save').click();
    await expect(page.getByRole('link', { name: 'https://pay.example/{evse_uid}' })).toBeVisible();
    await ask(company, '/plans', {
      name: 'Guests', rules: [{ currency: 'BRL', energyBasisPoints: 12_000, otherBasisPoints: 10_000 }],
    });
    await page.reload();
    await button(page, 'Change plan').click();
    await page.getByRole('dialog').getByLabel('Plan').selectOption('Guests');
    // A refresh must not undo the choice.
    await (await page.waitForResponse(/\/v1\/ocpi$/)).finished();
    await confirm(page, 'Change plan');
    await expect(page.getByRole('region', { name: 'Guests' })).toContainText('Plan: Guests');
    await glance(page, 'a payment provider');

    await guest.goto(`${company.address}/#/`);
    await expect(guest.getByText('of 1 charge point')).toBeVisible();
    await guest.goto(`${company.address}/drive#/charge/br-aaa%2Fa-1`);
    await expect(guest.getByRole('link', { name: 'Pay without an account' }))
      .toHaveAttribute('href', 'https://pay.example/BRAAA-a-1');
    await expect(guest.getByRole('heading', { name: 'Charge here' })).toBeVisible();
    await glance(guest, 'the page of a guest');
  } finally {
    await guest.close();
    await provider.end();
  }

  await open(page, '#/locations/br-aaa%2Fa');
  await button(page, 'Delete location').click();
  await expect(page.getByText('No reservation is affected')).toBeVisible();
  await glance(page, 'the deletion of a location');
  await confirm(page, 'Delete location');
  await expect(page.getByText('1 location, 1 charge point')).toBeVisible();
  expect(await ask(company, '/ocpp/chargers')).toEqual([]);
  const { items } = await (await page.request.get(`${company.address}/v1/locations`)).json() as {
    items: { evses: { hidden?: boolean }[] }[];
  };
  expect(items.flatMap((each) => each.evses).filter((each) => !each.hidden)).toEqual([]);
});
