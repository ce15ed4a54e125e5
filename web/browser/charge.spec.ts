// Finding a charger and charging by phone.
import type { Page } from '@playwright/test';
import { encode } from 'uqr';
import { plugIn } from './cable';
import { ask, tomada } from './control';
import { serveManyLocations } from './manyLocations';
import { annotate } from './measure';
import type { Company } from './network';
import { expect, glance, serviceWorkerTest, test } from './test';

test.use({ viewport: { width: 390, height: 844 } });

async function signIn(page: Page, { address, data }: Company, car: string): Promise<void> {
  const printed = await tomada('car', 'link', `car/${car}`, '--data', data, '--page', address);
  await page.goto(/http\S+/.exec(printed)?.[0] ?? '');
  await expect(page.getByRole('searchbox')).toBeVisible();
}

/** Replaces the camera with a picture of a QR code, and decodes it as Safari has to. */
async function holdUpQrCode(page: Page, text: string): Promise<void> {
  await page.addInitScript((rows) => {
    Reflect.deleteProperty(window, 'BarcodeDetector');
    navigator.mediaDevices.getUserMedia = () => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 600, height: 600 });
      const context = canvas.getContext('2d');
      if (!context) {
        throw new Error('The browser has no 2D canvas.');
      }
      const [size, edge] = [6, 300 - 3 * rows.length];
      setInterval(() => {
        context.fillStyle = '#fff';
        context.fillRect(0, 0, 600, 600);
        context.fillStyle = '#000';
        rows.forEach((row, y) => row.forEach((isDark, x) =>
          isDark && context.fillRect(edge + x * size, edge + y * size, size, size)));
      }, 100);
      return Promise.resolve(canvas.captureStream());
    };
  }, encode(text).data);
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const figure = (page: Page, name: string) =>
  page.locator('dl > div').filter({ has: page.getByText(name, { exact: true }) }).locator('dd').first();
const rows = (page: Page) => page.getByRole('list', { name: 'Chargers nearby' }).getByRole('listitem');

/** Ignores what the browser logs while offline, and the QR library's hints. */
async function closeWithoutErrors(page: Page, complaints: string[]): Promise<void> {
  await page.close();
  const expected = /net::ERR_|WebSocket|transferred via https|willReadFrequently/;
  expect(complaints.splice(0).filter((each) => !expected.test(each))).toEqual([]);
}

test('a signed-out driver who scans a code sees the charger and how to go on', async ({
  page, companies: [company],
}) => {
  await page.goto(`${company.address}/drive#/charge/br-ccc%2Fmaragogi-al-101-2`);
  await expect(page.getByRole('heading', { name: 'Charger Maragogi 2' })).toBeVisible();
  await expect(page.getByText(/R\$1\.49/)).toBeVisible();
  const providers = page.getByRole('link', { name: /^Continue with/ });
  await expect(providers).toHaveCount(2);
  await expect(providers.first())
    .toHaveAttribute('href', /^http.*\/drive#\/charge\/br-ccc%2Fmaragogi-al-101-2$/);
  await glance(page, 'a scanned charger while signed out');
});

serviceWorkerTest('a driver scans a code, starts, follows and stops a charge at another company', async ({
  page, context, request, complaints, companies: [company],
}) => {
  // No simulated car of the network uses an AC charger.
  const evse = 'br-ccc/maragogi-al-101-2';
  await holdUpQrCode(page, `https://caju.example/drive#/charge/${encodeURIComponent(evse)}`);
  await signIn(page, company, 'scanner');
  await page.getByRole('link', { name: 'Scan to charge' }).click();
  await expect(page.getByRole('heading', { name: 'Charger Maragogi 2' })).toBeVisible();
  await page.getByLabel('Charge up to').fill('30');
  await expect(figure(page, 'Estimate')).toHaveText('R$44.70');
  await expect(figure(page, 'Maximum')).toHaveText('R$45.79');
  await button(page, 'Start charging').click();
  await expect(page.getByRole('heading', { name: 'Plug in your car' })).toBeVisible();

  const car = await plugIn(company, evse);
  try {
    car.draw(2000, 11_000);
    await expect(figure(page, 'Cost so far')).toHaveText('R$2.98');
    await expect(figure(page, 'Power')).toHaveText('11 kW');
    await expect.poll(async () => {
      const response = await request.get(`${company.address}/v1/statuses`);
      const { items } = await response.json() as { items: { id: string; status: string }[] };
      return items.find((each) => each.id === evse)?.status;
    }, 'the status at the driver’s own node').toBe('CHARGING');

    // The charge is not only in this browser.
    await page.evaluate(() => localStorage.removeItem('tomada.charge.sessions'));
    await page.reload();
    await expect(page.getByText('2.0 kWh', { exact: true })).toBeVisible();
    await expect(figure(page, 'Maximum')).toHaveText('R$45.79');
    await glance(page, 'a running charge');

    await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
    await context.setOffline(true);
    await page.reload();
    await expect(page.getByText('Caju Mobilidade Maragogi')).toBeVisible();
    await button(page, 'Stop charging').click();
    await button(page, 'Stop now').click();
    await expect(page.getByText('the charger has not stopped yet')).toBeVisible();
    await page.reload();
    await context.setOffline(false);
    await expect(page.getByRole('heading', { name: 'Charging ended' })).toBeVisible();
  } finally {
    car.unplug();
  }
  await expect(figure(page, 'Cost')).toHaveText('R$2.98');
  await button(page, 'Done').click();
  await expect(page.getByRole('searchbox')).toBeVisible();

  // An ended charge does not take over the app, and its card comes from the node.
  await page.evaluate(() => localStorage.removeItem('tomada.charge.sessions'));
  await page.reload();
  const tab = page.getByRole('navigation').getByRole('link', { name: 'Charging', exact: true });
  await expect(tab).toBeVisible();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await tab.click();
  await expect(figure(page, 'Cost')).toHaveText('R$2.98');
  await closeWithoutErrors(page, complaints);
});

serviceWorkerTest('a charger is found by its number, with every fee, and a new price stops the start', async ({
  page, context, request, complaints, companies: [company],
}) => {
  const [location, tariff] = ['br-aaa/penha', 'br-aaa/penha'];
  const evse = 'br-aaa/01932bcb-453b-7000-93b7-e9664c9b5df5';
  const submit = (kind: string, body: object) => ask(company, '/transactions', { kind, body });
  const publishPrice = (priceMicros: number) => submit('PutOcpiTariff', {
    id: tariff,
    tariff: {
      currency: 'BRL', taxIncluded: 'YES', timeZones: '2026f',
      elements: [{
        components: [
          { type: 'ENERGY', priceMicros, stepSize: 1 },
          { type: 'PARKING_TIME', priceMicros: 60_000_000, stepSize: 1 },
        ],
      }],
    },
  });
  await publishPrice(2_090_000);
  await submit('PutLocation', {
    location, name: 'Eletroposto Penha', address: 'R. Lourdes, 28', city: 'São Paulo',
    timeZone: 'America/Sao_Paulo', latitudeE6: -23_520_000, longitudeE6: -46_540_000,
  });
  await submit('PutEvse', {
    evse, location, tariff, label: '7190*1',
    stationKey: 'd75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a',
    connectors: [{ number: 1, standard: 'CHADEMO', powerType: 'DC', maxPowerW: 60_000 }],
  });
  const { clock } = await (await request.get(`${company.address}/v1/network`)).json() as {
    clock: { now: string };
  };
  const validUntil = new Date(Date.parse(clock.now) + 20 * 86_400_000).toISOString();
  await submit('SetEvseAvailability', { evse, availability: 'AVAILABLE', validUntil });
  await context.grantPermissions(['geolocation']);
  await context.setGeolocation({ latitude: -23.53, longitude: -46.54 });
  await signIn(page, company, 'finder');

  // No station has ever reported this charger.
  await expect(rows(page).first())
    .toContainText(/Eletroposto Penha.*Status unknown\s*R\$2\.09\/kWh \+ fees\s*1\.1\skm/s);
  await expect(rows(page).first().getByRole('link', { name: /^Navigate/ }))
    .toHaveAttribute('href', /-23\.52000,-46\.54000/);
  await glance(page, 'chargers nearby');
  await button(page, 'Available').click();
  await expect(rows(page).first()).toContainText(/available/i);
  await page.getByLabel('Connector').selectOption('CHAdeMO');
  await page.getByRole('searchbox').fill('7190');
  await button(page, 'Clear filters').click();
  await page.getByRole('link', { name: /^Eletroposto Penha/ }).click();
  await page.getByRole('link', { name: /^7190\*1/ }).click();

  await expect(figure(page, 'Estimate')).toHaveText('R$83.60');
  await expect(page.getByText('R$60.00/h')).toBeVisible();
  await glance(page, 'the price before the start');
  await publishPrice(3_000_000);
  await button(page, 'Start charging').click();
  await expect(page.getByRole('alert')).toContainText('changed the price');
  await expect(figure(page, 'Estimate')).toHaveText('R$120.00');
  await expect(figure(page, 'Energy')).toHaveText('R$3.00/kWh');

  // Offline, names and addresses stay, but no charger is called available or busy.
  await page.goto(`${company.address}/drive#/map`);
  await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
  await context.setOffline(true);
  await page.reload();
  await page.getByRole('searchbox').fill('maceio farol');
  await expect(rows(page)).toHaveText([/Baobá Recarga Farol.*Status unknown/s]);
  await closeWithoutErrors(page, complaints);
});

test.describe('with 50,000 generated locations', () => {
  // A service worker would hide the requests from `route`.
  test.use({ serviceWorkers: 'block' });

  test('the app loads only what it shows, and keeps it for offline use', async ({
    page, context, complaints, companies: [company],
  }) => {
    const requests = await serveManyLocations(page);
    await signIn(page, company, 'many');
    await expect(page.getByRole('heading', { name: '50,000 locations' })).toBeVisible();
    const now = () => page.evaluate(() => performance.now());
    annotate('driver: list of 50,000 locations', await now(), 'ms');
    await expect(page.getByRole('button', { name: /^[\d,]+ locations/ }).nth(2)).toBeVisible();
    annotate('driver: map of 50,000 locations', await now(), 'ms');
    await expect(rows(page)).toHaveCount(20);
    await expect(rows(page).first()).toContainText('4 of 4 available');
    const sizes = requests.map(({ query, bytes }) => `${bytes} ${String(query)}`).join('\n');
    expect(requests.reduce((sum, { bytes }) => sum + bytes, 0), sizes).toBeLessThan(1_000_000);

    await context.grantPermissions(['geolocation']);
    await context.setGeolocation({ latitude: -22.123456, longitude: -47.654321 });
    await button(page, 'Near me').click();
    await expect(rows(page).first()).toContainText(/\b\d(\.\d)?\skm|\d\sm\b/);
    expect(requests.map(({ query }) => query.get('near'))).toContain('-22.12,-47.65');
    expect(requests.map(({ query }) => String(query)).join()).not.toMatch(/\.\d{3}/);

    const before = await now();
    await page.getByRole('searchbox').fill('posto 49876');
    await expect(rows(page)).toHaveText([/Posto 49876/]);
    annotate('driver: search in 50,000 locations', await now() - before, 'ms');

    await page.goto(`${company.address}/drive#/scan`);
    await page.getByLabel('Number on the charger').fill('31234*2');
    await page.getByLabel('Number on the charger').press('Enter');
    // A suggestion on the scan page has the same name as the link on the charger's page.
    await expect(page).toHaveURL(/#\/charge\/br-aaa%2Fp31234-2$/);
    await expect(page.getByRole('link', { name: 'Posto 31234' })).toBeVisible();
    await page.goto(`${company.address}/drive#/location/br-aaa%2Fp20002`);
    await expect(page.getByRole('heading', { name: 'Posto 20002' })).toBeVisible();
    expect(Math.max(...requests.map(({ bytes }) => bytes))).toBeLessThan(1_000_000);

    await page.route('**/v1/**', (route) => route.abort('internetdisconnected'));
    await page.goto(`${company.address}/drive#/map`);
    await page.reload();
    await page.getByRole('searchbox').fill('posto 31234');
    await expect(rows(page)).toHaveText([/Posto 31234.*Status unknown/s]);
    complaints.splice(0, Infinity, ...complaints.filter((each) => !each.includes('Service Worker')));
    await closeWithoutErrors(page, complaints);
  });
});
