// An empty company gets to its first CDR with only the staff app and a simulated OCPP station.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { Charger } from './charger';
import { ask } from './control';
import type { Company } from './network';
import { expect, glance, test } from './test';
import { initNode } from './trio';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('main').getByRole('button', { name });
const follow = (page: Page, name: string) =>
  page.getByRole('main').getByRole('link', { name, exact: true }).first().click();
const open = (page: Page, hash: string) => page.evaluate((to) => (location.hash = to), hash);
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const setting = (page: Page, name: string) =>
  page.locator(`dt:text-is("${name}") + dd code`).innerText();

const newCompany = test.extend<{ company: Company }>({
  company: async ({ page }, use) => {
    const folder = await mkdtemp(join(tmpdir(), 'tomada-setup-'));
    const node = await initNode(folder, 'Aratu', 0, '--founders', '1');
    node.start();
    try {
      await expect.poll(() => ask(node.company, '/setup').then(() => true, () => false)).toBe(true);
      const { address } = await ask(node.company, '/links', { roles: [] }) as { address: string };
      await page.goto(address);
      await expect(page.getByRole('heading', { name: 'Get ready for your first charge' }))
        .toBeVisible();
      await use(node.company);
    } finally {
      await page.goto('about:blank');
      await node.kill();
      await rm(folder, { recursive: true });
    }
  },
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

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
  await expect(page.getByRole('row', { name: /padrao/ })).toContainText('R$2.00');
}

/** Submits the form of a charging station, and connects one with the settings that it shows. */
async function addCharger(page: Page): Promise<Charger> {
  await page.getByLabel('OCPP identity').fill('ALP-0012');
  await page.getByLabel('Accept connections from').selectOption('127.0.0.1');
  await page.getByLabel('Port', { exact: true }).fill(String(await freePort()));
  await glance(page, 'a new charging station');
  await button(page, 'Add charging station').click();
  await expect(page.getByText('Waiting for the station…')).toBeVisible();
  const [url, password] = [await setting(page, 'Server URL'), await setting(page, 'Password')];
  let charger!: Charger;
  await expect(async () => (charger = await Charger.connect(url, 'ALP-0012', password))).toPass();
  await expect(page.getByRole('main').getByText('Connected', { exact: true })).toBeVisible();
  return charger;
}

newCompany('an empty company gets to its first CDR', async ({ page, company, browser }) => {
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
  const phone = await browser.newPage();
  await phone.goto(await page.getByText(/\/drive#\/link\//).innerText());
  await expect(phone.getByRole('link', { name: 'Account' })).toBeVisible();
  await follow(page, 'Go to dashboard');
  await expect(page.getByText('5 of 6 done')).toBeVisible();

  expect(await charger.authorize('FFFFFFFF')).not.toBe('Accepted');
  await expect.poll(() => charger.authorize('04A1B2C3')).toBe('Accepted');
  await charger.charge('04A1B2C3', 100);
  await expect(page.getByText(/\d of 6 done/)).toBeHidden();
  // An ad hoc session of the company's own driver stays off the ledger.
  expect(await ask(company, '/session-history')).toMatchObject(
    { items: [{ evse: 'br-aaa/alp-0012-1', state: 'OWN', energyWh: 100,
      amount: { amount: 170, currency: 'BRL' } }] });
  await expect(page.getByRole('main')).toContainText('R$1.70');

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

newCompany('staff import a feed after a preview', async ({ page, company, complaints }) => {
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
  await expect(page.getByText('The import is complete. 2 records were published.')).toBeVisible();

  await open(page, '#/chargers/new?location=br-aaa%2Fa');
  await page.getByLabel('New or published').selectOption('br-aaa/a-1');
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
});

test('staff enroll an MQTT station, unless they may only look', async ({ page, companies }) => {
  const signIn = async (role: string) => {
    const { address } = await ask(companies[1], '/links', { roles: [role] }) as { address: string };
    await page.goto('about:blank');
    await page.goto(address);
    await page.getByRole('link', { name: 'Drivers', exact: true }).first().click();
    await follow(page, 'MQTT devices');
  };
  await signIn('operate');
  await button(page, 'Create token').click();
  await page.getByRole('dialog').getByLabel('Device ID').fill('a-posto-novo');
  await confirm(page, 'Create token');
  await expect(page.getByRole('img', { name: 'QR code of the token' })).toBeVisible();
  await glance(page, 'a token');

  await signIn('look');
  await expect(page.getByRole('row', { name: /a-posto-novo/ })).toContainText('Unused token');
  await expect(button(page, /Revoke|Create token/)).toHaveCount(0);
  await open(page, '#/tariffs');
  await page.getByRole('table', { name: 'Tariffs' }).getByRole('link').first().click();
  await expect(page.getByRole('textbox').first()).toBeDisabled();
});
