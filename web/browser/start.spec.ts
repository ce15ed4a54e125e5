// Two new companies go from one command each to an agreement, a retail charge and a closed month.
// A third loses its disk, and is restored.
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { Charger } from './charger';
import { ask, setClockFactor, tomada } from './control';
import type { Company } from './network';
import { newNode, type NodeProcess } from './node';
import { connectStation, publishStation } from './operator';
import { reservePort } from './ports';
import { expect, glance, requireLong, test } from './test';
import { untilCaughtUp } from './wait';

// The service worker must not keep the set-up page after the node has replaced it.
test.use({ serviceWorkers: 'allow' });

const card = '04C1C2C3';

const button = (page: Page, name: string) =>
  page.getByRole('main').getByRole('button', { name, exact: true });
const open = (page: Page, hash: string) => page.evaluate((to) => (location.hash = to), hash);
const setting = (page: Page, name: string) =>
  page.locator(`dt:text-is("${name}") + dd code`).innerText();
const checklist = (page: Page) => page.getByRole('heading', { name: 'Get ready for your first charge' });

/** Opens the dialog of an action, checks its text, and confirms it. */
async function act(page: Page, name: string, text: RegExp): Promise<void> {
  await button(page, name).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(text);
  await dialog.getByRole('button', { name, exact: true }).click();
  await expect(dialog).toHaveCount(0);
}

async function savePassphrase(page: Page): Promise<string> {
  await page.getByLabel('I have saved the passphrase').check();
  await expect(page.getByRole('link', { name: 'Activate account' })).toBeVisible();
  return setting(page, 'Passphrase');
}

async function activateAccount(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('WebAuthn.enable');
  await devTools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true,
      isUserVerified: true,
    },
  });
  await page.getByRole('link', { name: 'Activate account' }).click();
  await button(page, 'Create a passkey').click();
  await expect(page.getByRole('contentinfo')).toContainText('administration');
}

async function createNetwork(page: Page, link: string): Promise<void> {
  await page.goto(link.replace(/=.*/, `=${'0'.repeat(64)}`));
  await expect(page.getByRole('alert')).toContainText('no longer valid');
  await page.goto(link);
  await page.getByLabel('Company name').fill('<b>Aratu</b>');
  await page.getByLabel('Company ID').fill('aratu');
  await page.getByLabel('Your username').fill('ana');
  await page.getByLabel('Network name').fill('Nordeste');
  await button(page, 'Create company').click();
  await expect(page.getByRole('alert')).toContainText('such as br-abc');
  await expect(page.getByLabel('Company ID')).toBeFocused();
  await glance(page, 'the set-up of a company');
  await page.getByLabel('Company ID').fill('BR-AAA');
  await expect(page.getByLabel('Main currency')).toHaveValue('BRL');
  await expect(page.getByLabel('Time zone')).toHaveValue('America/Bahia');
  await button(page, 'Create company').click();
  await savePassphrase(page);
  await glance(page, 'the end of the set-up');
  await activateAccount(page);
  await expect(checklist(page)).toBeVisible();
}

async function joinNetwork(page: Page, member: Page, link: string, data: string): Promise<void> {
  const warnings = /With two members, each depends on the other.*competition law/s;
  await open(member, '#/network');
  await act(member, 'Invite a company', warnings);
  const [invitation = '', code = ''] = await member.getByRole('main').locator('code').allInnerTexts();
  await expect(member.getByText('no address that another machine can reach')).toBeVisible();
  await glance(member, 'an invitation');

  await page.goto(link);
  await page.getByLabel('Company name').fill('Baobá');
  await page.getByLabel('Company ID').fill('br-bbb');
  await page.getByLabel('Your username').fill('bruno');
  await page.getByRole('radio', { name: /^Accept an invitation/ }).check();
  await expect(page.getByRole('main')).toContainText(warnings);
  await page.getByRole('textbox', { name: 'tomada-join-' }).fill(invitation);
  await page.getByRole('textbox', { name: /^Invitation code/ }).fill(`${code}x`);
  await button(page, 'Create company and ask to join').click();
  await expect(page.getByRole('alert')).toContainText('this is not its invitation code');
  expect(await readdir(data)).toEqual([]);
  await glance(page, 'a wrong invitation code');
  await page.getByRole('textbox', { name: /^Invitation code/ }).fill(code);
  await button(page, 'Create company and ask to join').click();
  await savePassphrase(page);
  await page.getByRole('link', { name: 'Not now' }).click();
  await expect(page.getByRole('heading', { name: 'Waiting for approval' })).toBeVisible();
  const key = await page.getByRole('main').locator('code').innerText();
  await glance(page, 'the wait for approval');

  await open(member, '#/network/votes');
  await expect(member.getByRole('article').locator('code')).toHaveText(key);
  await act(member, 'Vote to admit', warnings);
  await expect(checklist(page)).toBeVisible();
}

/** The list price is 2.00 per kWh plus 17% tax. The partner pays 1.70, and its driver 2.20. */
async function setPrices(cpo: Company, emsp: Company): Promise<string> {
  const components = [{ type: 'ENERGY', priceMicros: 2_000_000, vatMicros: 170_000, stepSize: 1 }];
  await publishStation(cpo, 'PutOcpiTariff', {
    taxIncluded: 'NO', elements: [{ components }], timeZones: '2026f',
  });
  await untilCaughtUp(emsp, cpo);
  const rule = { currency: 'BRL', otherBasisPoints: 10_000 };
  await ask(cpo, '/agreements', {
    cpo: 'br-aaa', emsp: 'br-bbb', reason: 'Volume', rules: [{ ...rule, energyPriceMicros: 1_700_000 }],
  });
  const agreements = async (company: Company) =>
    (await ask(company, '/agreements') as { agreements: { id: string }[] }).agreements;
  await expect.poll(() => agreements(emsp)).toHaveLength(1);
  await ask(emsp, '/agreements/accepted', { id: (await agreements(emsp))[0]?.id });
  await expect.poll(() => agreements(cpo)).toMatchObject([{ state: 'ACTIVE' }]);

  const { id: driver } = await ask(emsp, '/drivers', { name: 'Bia' }) as { id: string };
  await ask(emsp, '/cards', { id: card, driver });
  await ask(emsp, '/plans', {
    name: 'Basic', rules: [{ ...rule, energyPriceMicros: 2_200_000, listMaxPerKwhMicros: 2_000_000 }],
  });
  await ask(emsp, '/plans/assigned', { plan: 'Basic', driver });
  return driver;
}

/** Delivers 30 kWh, which take a quarter of an hour on the ledger's clock. */
async function charge(cpo: Company, emsp: Company): Promise<void> {
  const ledgerMs = async () => Date.parse((await ask(cpo, '/status') as { ledgerNow: string }).ledgerNow);
  await ask(cpo, '/ocpp/gateway', { listen: `127.0.0.1:${await reservePort()}` });
  const charger = await connectStation(cpo);
  const validUntil = new Date(await ledgerMs() + 86_400_000).toISOString();
  const body = { evse: 'br-aaa/praia-1', availability: 'AVAILABLE', validUntil };
  await ask(cpo, '/transactions', { kind: 'SetEvseAvailability', body });
  try {
    await expect.poll(() => charger.authorize(card)).toBe('Accepted');
    await charger.start(card);
    const endMs = await ledgerMs() + 15 * 60_000;
    await setClockFactor([cpo, emsp], 120);
    await expect.poll(ledgerMs, { intervals: [100] }).toBeGreaterThan(endMs);
    await charger.deliver(30_000, 120_000);
    await setClockFactor([cpo, emsp], 1);
    await charger.stop();
    await expect.poll(() => ask(cpo, '/cdrs'))
      .toMatchObject({ items: [{ energyWh: 30_000, total: { amount: 7_020 } }] });
    await expect.poll(() => ask(cpo, '/money')).toMatchObject({ payments: [{}] });
  } finally {
    charger.close();
  }
}

async function restartAndSignIn(page: Page, node: NodeProcess): Promise<void> {
  await page.goto('about:blank');
  await page.context().clearCookies();
  const log = await node.startAgain();
  expect(log).not.toContain('#code=');
  const link = (await tomada('company', 'open', '--data', node.company.data)).trim();
  await page.route('**/sign-in', (route) =>
    (route.request().method() === 'POST' ? route.abort('timedout') : route.fallback()));
  await page.goto(link);
  await expect(page.getByRole('alert')).toContainText('Sign-in failed');
  await page.unrouteAll();
  await button(page, 'Try again').click();
  // The sale of R$70.20, less the rebate of R$10.53.
  await expect(page.getByRole('link', { name: /^Revenue R\$59\.67/ })).toBeVisible();
}

test('two new companies get from one command each to a closed month', async ({
  page, browser, complaints,
}) => {
  requireLong();
  const folder = await mkdtemp(join(tmpdir(), 'tomada-start-'));
  const [first, second] = [await newNode(folder, 'aratu'), await newNode(folder, 'baoba')];
  const [cpo, emsp] = [first.company, second.company];
  const partner = await (await browser.newContext()).newPage();
  try {
    const links = await Promise.all([first.startWithLink('--simulated'), second.startWithLink()]);
    await createNetwork(page, links[0]);
    await joinNetwork(partner, page, links[1], emsp.data);
    const driver = await setPrices(cpo, emsp);
    await charge(cpo, emsp);

    // A company with drivers but no stations has no uptime, and no station to set up.
    await open(partner, '#/');
    await partner.reload();
    await expect(partner.getByRole('link', { name: /^Billed to your drivers R\$77\.22/ })).toBeVisible();
    await expect(partner.getByRole('link', { name: /^Uptime/ })).toBeHidden();
    await expect(checklist(partner)).toBeHidden();

    await open(partner, `#/drivers/${driver}`);
    await expect(partner.getByText('Driver pays R$77.22')).toBeVisible();
    await partner.getByRole('table').getByRole('link').first().click();
    await expect(partner.getByText('Basic: R$66.00 + R$11.22 tax')).toBeVisible();
    await open(page, '#/finance');
    await expect(page.getByRole('table')).toContainText('R$70.20');
    await act(page, 'Close period', /Baobá pays <b>Aratu<\/b>\s*R\$70\.20/);
    for (const [each, rebate] of [[page, 'to Baobá'], [partner, 'from <b>Aratu</b>']] as const) {
      await open(each, '#/finance/payments');
      await expect(each.getByRole('article')).toContainText('R$70.20');
      await expect(each.getByText(`R$10.53 ${rebate}`)).toBeVisible();
    }

    await restartAndSignIn(page, first);
    // The browser logs rejected forms, and each poll while the node replaces the set-up.
    expect(complaints.splice(0).filter((each) => !each.startsWith('Failed to load'))).toEqual([]);
  } finally {
    await Promise.allSettled([page.goto('about:blank'), partner.context().close()]);
    await Promise.all([first.kill(), second.kill()]);
    await rm(folder, { recursive: true });
  }
});

/** Follows the dashboard's checklist. Returns a function that connects the charging station. */
async function prepareCharge(page: Page): Promise<() => Promise<Charger>> {
  await page.getByRole('link', { name: 'Add location', exact: true }).first().click();
  await page.getByLabel(/^Name/).fill('Posto');
  await page.getByLabel('Street address').fill('BR-324, km 12');
  await page.getByLabel('City', { exact: true }).fill('Salvador');
  await page.getByLabel(/^Coordinates/).fill('-12.9, -38.4');
  await button(page, 'Save location').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Posto');
  await open(page, '#/tariffs/new');
  await page.getByLabel(/^Name/).fill('Padrão');
  await page.getByLabel('Energy (BRL per kWh)').fill('20');
  await page.getByLabel('Tax base').selectOption('No tax');
  await button(page, 'Publish tariff').click();
  await expect(page.getByRole('row', { name: /padrao/ })).toBeVisible();
  await open(page, '#/');
  await page.getByRole('link', { name: 'Add charging station', exact: true }).first().click();
  await page.getByLabel('OCPP identity').fill('ALP-0012');
  await button(page, 'Add charging station').click();
  const [url, password] = [await setting(page, 'Server URL'), await setting(page, 'Password')];
  await page.getByText('Try it without hardware').click();
  await expect(page.getByText(`echo ${password} | tomada ocpp simulate`)).toBeVisible();
  await glance(page, 'the commands of a simulated charge');
  return () => Charger.connect(url, 'ALP-0012', password);
}

/** Sells 0.1 kWh for R$2.00, and waits until the dashboard has the new revenue. */
async function sell(page: Page, charger: Charger, revenue: string): Promise<void> {
  try {
    await expect.poll(() => charger.authorize(card)).toBe('Accepted');
    await charger.charge(card, 100);
    await open(page, '#/');
    await expect(page.getByRole('link', { name: `Revenue ${revenue}` })).toBeVisible();
  } finally {
    charger.close();
  }
}

test('a company that follows the server guide survives the loss of its disk', async ({
  page, complaints,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-start-'));
  const node = await newNode(folder, 'aratu');
  const { company } = node;
  const start = () =>
    node.startWithLink('--public-url', company.address, '--backup-dir', join(folder, 'backups'));
  try {
    await page.goto(await start());
    await page.getByLabel('Company name').fill('Aratu');
    await page.getByLabel('Company ID').fill('br-aaa');
    await page.getByLabel('Your username').fill('ana');
    await page.getByLabel('Network name').fill('Nordeste');
    await button(page, 'Create company').click();
    const passphrase = await savePassphrase(page);
    await activateAccount(page);
    await expect(page.getByText('Move your backups to another disk')).toBeVisible();
    await expect.poll(() => readdir(join(folder, 'backups'))).toContainEqual(expect.stringMatching(/\.backup$/));
    const connect = await prepareCharge(page);
    const { id: driver } = await ask(company, '/drivers', { name: 'Bia' }) as { id: string };
    await ask(company, '/cards', { id: card, driver });
    await sell(page, await connect(), 'R$2.00');

    const soldAtMs = Date.now();
    await expect.poll(async () =>
      Date.parse((await ask(company, '/shipping') as { shippedUntil: string }).shippedUntil))
      .toBeGreaterThan(soldAtMs);
    await page.goto('about:blank');
    await node.kill();
    await rm(company.data, { recursive: true });

    await page.goto(await start());
    await page.getByRole('radio', { name: /^Restore a company/ }).check();
    await page.getByLabel('Passphrase').fill(`${passphrase}x`);
    await button(page, 'Check backups').click();
    await expect(page.getByRole('alert')).toContainText('opens no backup');
    await page.getByLabel('Passphrase').fill(passphrase);
    await button(page, 'Check backups').click();
    await expect(page.getByRole('heading', { name: 'Aratu can be restored' })).toBeVisible();
    expect(await readdir(company.data)).toEqual([]);
    await glance(page, 'the plan of a restore');
    await expect(page.getByRole('radio', { name: /^The old server stopped/ })).not.toBeChecked();
    await page.getByRole('radio', { name: /^The old server stopped/ }).check();
    await button(page, 'Restore company').click();
    await page.getByRole('link', { name: 'Open dashboard' }).click();
    await expect(page.getByRole('link', { name: 'Revenue R$2.00' })).toBeVisible();

    await expect.poll(() => ask(company, '/network/recovery')).toMatchObject({ paused: false });
    await sell(page, await connect(), 'R$4.00');
    const reminder = page.getByRole('link', { name: /^Your node was restored/ });
    await reminder.click();
    await expect(page.getByText('about a second if the old node stopped then')).toBeVisible();
    await glance(page, 'the report after a restore');
    expect(await ask(company, '/session-history/totals')).toMatchObject({ sessions: 2, complete: false });
    await act(page, 'Mark as compared', /reminder ends/);
    await expect(page.getByRole('heading', { name: 'To compare' })).toHaveCount(0);
    expect(await ask(company, '/session-history/totals')).toMatchObject({ complete: true });
    const network = await (await fetch(`${company.address}/v1/network`)).text();
    expect(network.match(/RESUME|BREAK/g)).toEqual(['RESUME']);
    expect(complaints.splice(0).filter((each) => !each.startsWith('Failed to load'))).toEqual([]);
  } finally {
    await page.goto('about:blank');
    await node.kill();
    await rm(folder, { recursive: true });
  }
});

test('a reload keeps the passphrase, and a restore says why it suspends', async ({ page, complaints }) => {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-start-'));
  const node = await newNode(folder, 'aratu');
  const start = () => node.startWithLink('--backup-dir', join(folder, 'backups'));
  page.on('dialog', (asked) => void asked.accept());
  try {
    await page.goto(await start());
    await page.getByLabel('Company name').fill('Aratu');
    await page.getByLabel('Company ID').fill('br-aaa');
    await page.getByLabel('Your username').fill('ana');
    await page.getByLabel('Network name').fill('Nordeste');
    await button(page, 'Create company').click();
    const passphrase = await setting(page, 'Passphrase');
    await expect(page).not.toHaveURL(/#setup=/);

    await page.reload();
    await expect(page.getByRole('region', { name: 'Passphrase of your backups' })).toContainText(passphrase);
    await glance(page, 'the passphrase after a reload');
    await button(page, 'I have saved it').click();
    expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain(passphrase);

    await expect.poll(() => readdir(join(folder, 'backups'))).toContainEqual(expect.stringMatching(/\.backup$/));
    await page.goto('about:blank');
    await node.kill();
    await rm(node.company.data, { recursive: true });
    await page.goto(await start());
    await page.getByRole('radio', { name: /^Restore a company/ }).check();
    await page.getByLabel('Passphrase').fill(passphrase);
    await button(page, 'Check backups').click();
    await expect(page.getByRole('heading', { name: 'Aratu can be restored' })).toBeVisible();
    const age = page.getByRole('radio', { name: /^It ran longer/ });
    if (await age.count() > 0) {
      await age.check();
    }
    await button(page, 'Restore company').click();
    await page.getByRole('link', { name: 'Open dashboard' }).click();
    await open(page, '#/settings/restore');
    await expect(page.getByRole('region', { name: 'Held' }))
      .toContainText(/The restored data is from .+ A credential that you revoked could/);
    await glance(page, 'the reason for a suspension');
    expect(complaints.splice(0).filter((each) => !each.startsWith('Failed to load'))).toEqual([]);
  } finally {
    await page.goto('about:blank');
    await node.kill();
    await rm(folder, { recursive: true });
  }
});
