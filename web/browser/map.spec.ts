// The map: the node's own data, many points, and the backgrounds that an operator can add.
import type { Page } from '@playwright/test';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ask, tomada } from './control';
import { serveManyLocations } from './manyLocations';
import { annotate } from './measure';
import { root } from './network';
import { initNode } from './node';
import { waterArchive } from './pmtiles';
import { expect, glance, requireLong, serviceWorkerTest, test } from './test';

const frameOf = (page: Page) => page.locator('.tomada-map').getByRole('group');
const scaleOf = (page: Page) => page.locator('.leaflet-control-scale-line');

/** Returns a function that lists every name that the page has drawn on a canvas. */
async function watchNames(page: Page): Promise<() => Promise<string[]>> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    const names = new Set<string>();
    Object.assign(window, { names });
    const context = CanvasRenderingContext2D.prototype;
    context.fillText = new Proxy(Reflect.get(context, 'fillText'), {
      apply(draw, self, values: [string, number, number]) {
        names.add(values[0]);
        Reflect.apply(draw, self, values);
      },
    });
  });
  return () => page.evaluate(() => [...Reflect.get(window, 'names') as Set<string>]);
}

/** Replaces the ledger's locations, because publishing thousands takes minutes. */
async function showLocations(page: Page, positions: (readonly [number, number])[]): Promise<void> {
  const items = positions.map(([latitude, longitude], i) => ({
    id: `br-aaa/l${i}`, company: 'br-aaa', name: `Posto ${i}`, address: 'Rua A', city: 'Salvador',
    coordinates: { latitude: latitude.toFixed(6), longitude: longitude.toFixed(6) },
    evses: [{ id: `br-aaa/e${i}`, status: 'AVAILABLE', connectors: [{ id: 1, standard: 'IEC_62196_T2' }] }],
  }));
  await page.route('**/v1/locations', (route) =>
    route.fulfill({ json: { items, next: null, treeSize: 1 } }));
}

test('the map names roads and towns from the node alone, and works by keyboard', async ({
  page, companies: [{ address }],
}) => {
  const names = await watchNames(page);
  // Another test adds a location in São Paulo, which would change the first view.
  const { items, ...rest } = await (await fetch(`${address}/v1/locations`)).json() as {
    items: { city: string }[];
  };
  const json = { ...rest, items: items.filter(({ city }) => city !== 'São Paulo') };
  await page.route('**/v1/locations', (route) => route.fulfill({ json }));
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(`${address}/#/stations`);
  await expect.poll(names).toEqual(expect.arrayContaining(['Salvador', 'Recife']));
  await expect(page.getByRole('link', { name: 'GeoNames' })).toBeVisible();
  await expect(page.getByRole('link', { name: /OpenStreetMap/ })).toHaveCount(0);
  await glance(page, 'the map');

  await frameOf(page).press('0');
  const whole = await scaleOf(page).innerText();
  await frameOf(page).press('Equal');
  await expect(scaleOf(page)).not.toHaveText(whole);
  // Road numbers appear closer in.
  await frameOf(page).press('Equal');
  await expect.poll(names).toContainEqual(expect.stringMatching(/^[A-Z]{2}-\d{3}$/));
  await frameOf(page).press('0');
  await expect(scaleOf(page)).toHaveText(whole);
  expect(requests.filter((url) => !url.startsWith('http://127.0.0.1:'))).toEqual([]);
  expect(requests.filter((url) => url.includes('pmtiles'))).toEqual([]);
});

test('10,000 locations are clustered, and those at one spot can be chosen', async ({
  page, companies: [{ address }],
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const grid = Array.from({ length: 9_998 }, (_, i) =>
    [-24 + Math.floor(i / 100) * 0.15, -55 + (i % 100) * 0.15] as const);
  await showLocations(page, [[-3.1, -60], [-3.1, -60], ...grid]);
  await page.goto(`${address}/#/stations`);
  const markers = frameOf(page).getByRole('button');
  await expect(markers.first()).toBeVisible();
  annotate('map of 10,000 locations', await page.evaluate(() => performance.now()), 'ms');
  const counts = (await markers.allInnerTexts()).map((text) => Number(text) || 1);
  expect(counts.reduce((sum, count) => sum + count)).toBe(10_000);
  expect(counts.length).toBeLessThan(200);

  const zoomIn = page.getByRole('button', { name: 'Zoom in', exact: true });
  const zoomMs = await zoomIn.evaluate(async (button) => {
    const start = performance.now();
    (button as HTMLElement).click();
    await new Promise(requestAnimationFrame);
    return performance.now() - start;
  });
  annotate('zoom step with 10,000 locations', zoomMs, 'ms');
  await page.getByRole('button', { name: 'Show all' }).click();
  await markers.filter({ hasText: /^2$/ }).press('Enter');
  await page.getByRole('dialog', { name: 'Locations at this spot' })
    .getByRole('button', { name: /^Posto 1\b/ }).click();
  await expect(page).toHaveURL(/l1$/);
});

test('the explorer loads only the part of 50,000 locations that it shows', async ({
  page, companies: [{ address }],
}) => {
  requireLong();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const requests = await serveManyLocations(page);
  await page.goto(`${address}/#/stations`);
  await expect(page.getByText('50,000 locations. The list has the 300 nearest')).toBeVisible();
  const markers = frameOf(page).getByRole('button');
  const shown = async () => (await markers.allInnerTexts()).reduce((sum, text) => sum + (Number(text) || 1), 0);
  await expect.poll(shown).toBe(50_000);
  const views = () => new Set(requests.map(({ query }) => query.get('clusters'))).size;
  const before = views();
  await markers.first().press('Enter');
  await expect.poll(views).toBeGreaterThan(before);

  await page.getByRole('searchbox', { name: 'Name or city' }).fill('posto 49876');
  await page.getByRole('link', { name: 'Posto 49876' }).click();
  await expect(page.getByText('49876*4')).toBeVisible();
  await page.goto(`${address}/#/`);
  await expect(page.getByText('50,000 locations', { exact: true })).toBeVisible();
  await expect(markers.nth(9)).toBeVisible();
  await page.goto(`${address}/#/prices`);
  await expect(page.getByRole('table')).toBeVisible();
  expect(Math.max(...requests.map(({ bytes }) => bytes))).toBeLessThan(1_000_000);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a driver plans from their position, and learns why a trip is impossible', async ({
  page, context, companies: [{ address, data }],
}) => {
  await context.grantPermissions(['geolocation']);
  await context.setGeolocation({ latitude: -12.99, longitude: -38.5 });
  const link = await tomada('car', 'link', 'car/map-1', '--data', data, '--page', address);
  await page.goto(/http\S+/.exec(link)?.[0] ?? '');
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  const field = (name: string) => page.getByRole('combobox', { name, exact: true });
  const planTo = async (text: string, name: RegExp) => {
    await field('To').fill(text);
    await expect(page.getByRole('option', { name, selected: true })).toBeVisible();
    await field('To').press('Enter');
    await page.getByRole('button', { name: 'Find routes' }).click();
  };
  await field('From').click();
  await page.getByRole('option', { name: 'My location' }).click();
  await expect(field('From')).toHaveValue('My location');
  await page.getByLabel('Vehicle').selectOption('BYD Dolphin 44.9 kWh');

  await planTo('sao paulo', /^São Paulo SP/);
  await expect(page.getByRole('alert')).toContainText('Your destination is outside the area');

  await planTo('-10,91 -37,07', /Coordinates/);
  await expect(page.getByText(/^Your starting point is 2\.2\skm from Salvador/)).toBeVisible();
  // A straight line has one segment.
  await expect(page.locator('.tomada-map path.route.accent').first())
    .toHaveAttribute('d', /(L[^L]+){2}/);
});

const town = `<osm version="0.6">
  <node id="1" lat="-12.000" lon="-40.004"/><node id="2" lat="-11.998" lon="-40.000"/>
  <node id="3" lat="-12.000" lon="-39.996"/>
  <node id="4" lat="-12.003" lon="-40.000"><tag k="place" v="village"/><tag k="name" v="Vila Teste"/></node>
  <way id="10"><nd ref="1"/><nd ref="2"/><nd ref="3"/>
    <tag k="highway" v="primary"/><tag k="name" v="Rua Curva"/></way>
</osm>`;

test('an operator adds imported roads, a PMTiles file or a tile server', async ({ page }) => {
  requireLong();
  const folder = await mkdtemp(join(tmpdir(), 'tomada-map-'));
  const node = await initNode(folder, 'Aratu', 0, '--founders', '1');
  const { address, data } = node.company;
  const { control } = node;
  const picture = await readFile(join(root, 'web/public/icon-192.png'));
  const tiles = createServer((_, response) => response.end(picture)).listen(0, '127.0.0.1');
  await once(tiles, 'listening');
  const start = async (map: object) => {
    await page.goto('about:blank');
    await node.configure({ map });
    await node.start();
    await page.goto(`${address}/#/stations`);
  };
  try {
    await writeFile(join(folder, 'town.osm'), town);
    await writeFile(join(folder, 'water.pmtiles'), waterArchive());
    await tomada('import', 'osm', join(folder, 'town.osm'), '--out', join(data, 'roads.graph'));
    const names = await watchNames(page);
    await showLocations(page, [[-12.001, -40]]);

    const archive = page.waitForResponse('**/v1/map/basemap.pmtiles');
    await start({ file: '../water.pmtiles' });
    expect((await archive).status()).toBe(206);
    await expect.poll(names).toEqual(expect.arrayContaining(['Rua Curva', 'Vila Teste']));
    await expect(page.getByRole('link', { name: '© OpenStreetMap contributors' })).toBeVisible();
    await expect(page.getByRole('link', { name: 'Protomaps' })).toBeVisible();
    const lightWater = [128, 222, 234, 255];
    await expect.poll(() => page.locator('canvas.leaflet-tile-loaded').first().evaluate(
      (tile: HTMLCanvasElement) => {
        // Chromium warns when the same canvas is read repeatedly.
        const copy = new OffscreenCanvas(16, 16).getContext('2d');
        copy?.drawImage(tile, 0, 0);
        return [...copy?.getImageData(9, 9, 1, 1).data ?? []];
      },
    )).toEqual(lightWater);
    // The staff app reads the map from the control listener.
    expect(await (await fetch(`${control}/v1/map/search?text=curva`)).json()).toMatchObject({
      items: [{ kind: 'street', name: 'Rua Curva', detail: 'Vila Teste' }],
    });

    const origin = `http://127.0.0.1:${(tiles.address() as AddressInfo).port}`;
    await start({ tileUrl: `${origin}/{z}/{x}/{y}.png`, attribution: '© <b>Tiles</b>' });
    await expect(page.locator('img.leaflet-tile-loaded').first())
      .toHaveJSProperty('naturalWidth', 192);
    await expect(page.getByText('© <b>Tiles</b>')).toBeVisible();
    expect((await fetch(`${control}/company`)).headers.get('content-security-policy'))
      .toContain(`img-src 'self' ${origin};`);
    await page.goto('about:blank');
  } finally {
    tiles.close();
    await node.kill();
    await rm(folder, { recursive: true });
  }
});

// A new tile server changes the page's headers, so the service worker must not serve its copy.
serviceWorkerTest('staff import roads and choose the street map without a restart', async ({
  page,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-map-'));
  const node = await initNode(folder, 'Aratu', 0, '--founders', '1');
  const picture = await readFile(join(root, 'web/public/icon-192.png'));
  const tiles = createServer((_, response) => response.end(picture)).listen(0, '127.0.0.1');
  await once(tiles, 'listening');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const choose = (label: RegExp, name: string, buffer: Buffer) =>
    page.getByLabel(label).setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
  try {
    await node.start();
    const names = await watchNames(page);
    const { address } = await ask(node.company, '/links', { roles: [] }) as { address: string };
    await page.goto(address);
    await page.getByRole('link', { name: 'Add the streets and roads of your region' }).click();
    await choose(/^OpenStreetMap extract/, 'town.osm', Buffer.from(town.slice(0, -20)));
    await press('Import roads');
    await expect(page.getByRole('alert')).toContainText('The import failed.');
    await choose(/^OpenStreetMap extract/, 'town.osm', Buffer.from(town));
    await press('Import roads');
    await expect(page.getByText('Imported 1 km of roads.')).toBeVisible();
    // The page reloads when the import ends.
    await expect(page.getByRole('link', { name: '© OpenStreetMap contributors' })).toBeVisible();
    await expect.poll(names).toContain('Rua Curva');

    await page.getByRole('radio', { name: /^PMTiles file/ }).check();
    await choose(/^Map file/, 'water.pmtiles', waterArchive());
    await press('Upload file');
    await expect(page.getByRole('link', { name: 'Protomaps' })).toBeVisible();

    await page.getByRole('radio', { name: /^Tile provider/ }).check();
    await expect(page.getByText('The provider learns each visitor’s IP address')).toBeVisible();
    const { port } = tiles.address() as AddressInfo;
    await page.getByLabel(/^Tile URL/).fill(`http://127.0.0.1:${port}/{z}/{x}/{y}.png`);
    await page.getByLabel(/^Attribution/).fill('© Tiles');
    await glance(page, 'the map settings');
    await press('Save');
    await expect(page.locator('img.leaflet-tile-loaded').first())
      .toHaveJSProperty('naturalWidth', 192);
    await page.goto('about:blank');
  } finally {
    tiles.close();
    await node.kill();
    await rm(folder, { recursive: true });
  }
});
