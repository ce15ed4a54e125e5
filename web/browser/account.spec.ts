// The driver's account: signing in on several devices, receipts, cards, faults and notifications.
import { devices, type Page } from '@playwright/test';
import mqtt from 'mqtt';
import { newId } from '../drive/ids';
import { ask, tomada } from './control';
import type { Company } from './network';
import { startPushService } from './pushService';
import { expect, glance, test, useLanguage } from './test';

const phone = { viewport: { width: 390, height: 844 }, userAgent: devices['iPhone 13'].userAgent };
test.use({ ...phone, serviceWorkers: 'allow' });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });

async function linkFor(company: Company, car: string): Promise<string> {
  const { secret } = await ask(company, '/devices/tokens', { kind: 'car', id: car }) as { secret: string };
  return `${company.address}/drive#/link/${await idOf(company)}/${car}/${secret}`;
}

const idOf = async (company: Company) => (await ask(company, '/status') as { company: string }).company;

async function openAccount(page: Page): Promise<void> {
  await page.getByRole('navigation').getByRole('link', { name: 'Account' }).click();
  await expect(heading(page, 'Your devices')).toBeVisible();
}

async function read<T>(company: Company, path: string): Promise<T> {
  return await (await fetch(company.address + path)).json() as T;
}

/** Connects as a car. The result sends a request and returns its first reply. */
async function connectCar(company: Company, car: string, secret: string) {
  const prefix = `tomada/1/${await idOf(company)}/car/${car}`;
  const client = await mqtt.connectAsync(`${company.address.replace('http', 'ws')}/mqtt`, {
    clientId: `car/${car}/test`, username: `car/${car}`, password: secret, reconnectPeriod: 0,
  });
  await client.subscribeAsync(`${prefix}/dn/#`, { qos: 1 });
  interface Reply { re: string; code: string; why?: string; body: { trip: string } }
  const request = (operation: string, body: object, isAwaited: (reply: Reply) => boolean) =>
    new Promise<Reply>((resolve) => {
      const envelope = { v: 1, id: newId(), ts: new Date().toISOString(), bs: 0, seq: 0, body };
      client.on('message', (_, payload) => {
        const reply = (JSON.parse(payload.toString()) as { body: Reply }).body;
        if (reply.re === envelope.id && (reply.code !== 'PENDING' || isAwaited(reply))) {
          resolve(reply);
        }
      });
      client.publish(`${prefix}/up/request/${operation}`, JSON.stringify(envelope), { qos: 1 });
    });
  return { request, close: () => client.endAsync() };
}

test('a driver stays signed in, adds an installed app and signs a lost phone out', async ({
  page, context, browser, companies: [company],
}) => {
  const link = await linkFor(company, 'account-1');
  await page.goto(link);
  await openAccount(page);
  await expect(page.getByRole('banner')).toContainText(company.name);
  await expect(page.getByText('Add to Home Screen')).toBeVisible();
  expect(await read(company, '/drive.webmanifest')).toMatchObject({ name: company.name });

  // Safari deletes what scripts have stored, and keeps the server's cookie.
  await expect.poll(() => context.cookies()).toMatchObject([{ httpOnly: true, sameSite: 'Strict' }]);
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(heading(page, 'Your devices')).toBeVisible();

  // An installed app has storage of its own, and Safari has used the link.
  const app = await (await browser.newContext(phone)).newPage();
  let isAway = true;
  await app.routeWebSocket(/./, (socket) => (isAway ? socket.close() : socket.connectToServer()));
  await app.goto(link);
  await expect(app.getByRole('alert')).toContainText('not responding');
  isAway = false;
  await button(app, 'Try again').click();
  await expect(app.getByRole('alert')).toContainText('already used');
  await glance(app, 'sign-in');
  await button(page, 'Add a device').click();
  const code = await page.getByRole('dialog').locator('strong').innerText();
  await glance(page, 'pairing');
  await confirm(page, 'Close');
  await app.getByLabel('Sign-in link or code').fill(code.toLowerCase());
  await button(app, 'Sign in').click();
  await openAccount(app);
  await expect(app).not.toHaveURL(/link/);
  await expect(heading(page, 'Your devices')).toBeVisible();

  await button(app, 'Sign out other devices').click();
  await confirm(app, 'Sign out other devices');
  await expect(page.getByText('You were signed out on this device')).toBeVisible();
  await expect(heading(app, 'Your devices')).toBeVisible();

  await button(app, 'Sign out').click();
  await confirm(app, 'Sign out');
  await expect(heading(app, 'Sign in')).toBeVisible();
  expect(await app.context().cookies()).toEqual([]);
  await app.context().close();
});

test('a driver gets notifications and a receipt, reports a fault and blocks a card', async ({
  page, context, companies: [, cpo, company],
}) => {
  const service = await startPushService();
  await service.serve(context);
  await ask(company, '/driver-app/push-services', { services: [service.origin] });
  await ask(company, '/driver-app/support', { phone: '+55 71 3000-0000', email: 'ajuda@example.com' });
  await ask(company, '/driver-app/push', { enabled: true });
  await ask(company, '/cards', { id: '04ACC0FFEE0001', label: '7001', driver: 'account-2' });
  await page.goto(await linkFor(company, 'account-2'));
  await openAccount(page);
  await expect(page.locator('a[href="tel:+557130000000"]')).toBeVisible();
  await button(page, 'Turn on notifications').click();
  await expect(button(page, 'Turn off notifications')).toBeVisible();
  await glance(page, 'account');

  // A slow charge point, because the network's own cars want the fast ones.
  const owner = await idOf(cpo);
  const { items } = await read<{
    items: { name: string; evses: { id: string; connectors: { maxPowerW: number }[] }[] }[];
  }>(company, '/v1/locations');
  const { name, id: evse } = items.flatMap(({ name, evses }) => evses.map((each) => ({ name, ...each })))
    .findLast(({ id, connectors }) => id.startsWith(owner) && connectors[0]!.maxPowerW <= 22_000)!;

  await test.step('the end of a charge with a card', async () => {
    await expect.poll(async () => {
      const { members } =
        await ask(company, '/cards/status') as { members: { company: string; sent: object }[] };
      return members.find((each) => each.company === owner)?.sent;
    }, 'the CPO has the card').toMatchObject({ state: 'CURRENT', pending: 0 });
    expect(await tomada(
      'car', 'tap', evse, '04ACC0FFEE0001', '--kwh', '2', '--data', company.data,
      '--cables', company.data.replace(/[^/]+\/node$/, 'cables'),
    )).toContain('unplugged');
    const push = await service.next('Charging has ended');
    expect(push?.body).toContain(`kWh at ${name}`);

    const shown = await context.serviceWorkers()[0]?.evaluate(`new Promise((resolve) => {
      registration.showNotification = async (title, { data }) => resolve([title, data]);
      const event = new PushEvent('push', { data: ${JSON.stringify(JSON.stringify(push))} });
      dispatchEvent(Object.assign(event, { waitUntil() {} }));
    })`);
    expect(shown).toEqual([push?.title, push?.address]);
    await page.goto(`${company.address}/drive${push!.address}`);
  });

  await test.step('the receipt and the month', async () => {
    const receipt = page.getByRole('article');
    await expect(receipt.getByRole('region', { name: 'Price details' })).toContainText(/ × R\$[\d.]+\/(kWh|h)/);
    await expect(receipt).toContainText(name);
    await expect(receipt).toContainText(cpo.name);
    await expect(receipt).toContainText('7001');
    await glance(page, 'receipt');
    const sessions = await ask(company, '/driver-sessions?driver=account-2') as {
      items: { price: { amount: number }; startedAt: string }[];
    };
    const { price, startedAt } = sessions.items[0]!;
    const total = `R$${(price.amount / 100).toFixed(2)}`;
    await expect(receipt.locator('.head')).toContainText(total);

    await button(page, 'Report a problem').click();
    await page.getByLabel('The charger or cable is damaged').check();
    await page.getByLabel('Details (optional)').fill('Cabo <b>rachado</b>');
    await glance(page, 'fault report');
    await confirm(page, 'Send report');
    await expect.poll(() => ask(cpo, `/fault-reports?evse=${evse}`)).toMatchObject({
      items: [{ problem: 'DAMAGED', comment: 'Cabo <b>rachado</b>', driver: null }],
    });
    await expect.poll(() => ask(company, `/fault-reports?evse=${evse}`)).toMatchObject({
      items: [{ driver: 'account-2', delivery: 'DELIVERED' }],
    });

    const month = new Date(startedAt).toLocaleDateString('sv', { timeZone: 'America/Bahia' }).slice(0, 7);
    await page.goto(`${company.address}/drive#/receipts?month=${month}`);
    await expect(page.getByRole('region', { name: 'Total for the month' })).toContainText(total);
    await glance(page, 'month');
  });

  await test.step('a served waiting list and a lost stop, in Portuguese', async () => {
    const subscribed = page.waitForResponse(/subscriptions$/);
    await useLanguage(page, 'pt-BR');
    await subscribed;
    const [cookie] = await context.cookies();
    const own = await connectCar(company, 'account-2', cookie?.value.slice(-64) ?? '');
    const rival = await ask(company, '/devices', { kind: 'car', id: 'account-3' }) as { secret: string };
    const other = await connectCar(company, 'account-3', rival.secret);
    const { ledgerNow: now } = await ask(company, '/status') as { ledgerNow: string };
    const inHours = (hours: number) =>
      new Date((Math.floor(Date.parse(now) / 3_600_000) + hours) * 3_600_000).toISOString();
    const legs = [{ evse, energyWh: 5_000, window: { from: inHours(240), until: inHours(241) } }];
    const first = await other.request('reserve', { legs }, () => false);
    expect(first, first.why).toMatchObject({ code: 'OK' });
    await own.request('reserve', { legs, wait: {} }, (reply) => reply.why !== undefined);
    await other.request('cancel', { trip: first.body.trip }, () => false);
    const served = await service.next('Você conseguiu uma vaga');

    const trip = served!.address.replace('#/trips/', '');
    const { ledgerNow: at } = await ask(cpo, '/status') as { ledgerNow: string };
    await ask(cpo, '/transactions', {
      kind: 'BreakLeg', body: { break: { leg: `${trip}/1`, evse, reason: 'FAULTED', at } },
    });
    expect(await service.next('Parada reservada indisponível')).toMatchObject({ address: served?.address });
    expect(service.received).toHaveLength(3);
    await Promise.all([own.close(), other.close()]);
    await useLanguage(page, 'en');
  });

  await openAccount(page);
  await button(page, 'Block card 7001').click();
  await confirm(page, 'Block card');
  await expect(page.getByRole('region', { name: 'Charging cards' })).toContainText('Blocked');
  service.close();

  await test.step("the operator's staff resolve the report", async () => {
    const { address } = await ask(cpo, '/links', { roles: ['operate'] }) as { address: string };
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(address);
    await expect(heading(page, 'Dashboard')).toBeVisible();
    await page.goto(address.replace(/#.*/, '#/reports'));
    await expect(page.getByText('Cabo <b>rachado</b>')).toBeVisible();
    await glance(page, 'fault reports');
    await button(page, 'Mark as resolved').click();
    await confirm(page, 'Mark as resolved');
    await expect(page.getByText('No open fault reports')).toBeVisible();
  });
});
