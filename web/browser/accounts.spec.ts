// Staff sign in under a DNS name, following docs/how-to/staff-accounts.md on a node of their own.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ask, tomada } from './control';
import { startProvider } from './provider';
import { expect, glance, test } from './test';
import { initNode } from './trio';

const ana = 'ana@aratu.example';
const bia = 'bia@aratu.example';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

/** Opens the form of an action, lets the caller fill it, and submits it. */
async function act(page: Page, name: string, fill: () => Promise<unknown>): Promise<void> {
  await button(page, name).first().click();
  await fill();
  await page.getByRole('form', { name }).getByRole('button', { name }).click();
}

async function signInAtProvider(page: Page, url: string, user: string): Promise<void> {
  await page.context().clearCookies();
  await page.goto(url);
  await button(page, 'Sign in at 127.0.0.1').click();
  await page.getByLabel('User').fill(user);
  await button(page, 'Continue').click();
}

const accountTest = test.extend<{ site: Awaited<ReturnType<typeof startSite>> }>({
  // eslint-disable-next-line no-empty-pattern
  site: async ({}, use) => {
    const site = await startSite();
    await use(site);
    await site.end();
  },
});

async function startSite() {
  const folder = await mkdtemp(join(tmpdir(), 'tomada-staff-'));
  const node = await initNode(folder, 'Aratu', 0, '--founders', '1');
  const file = join(node.company.data, 'tomada.json');
  const config = JSON.parse(await readFile(file, 'utf8')) as { control: { listen: string } };
  const { port } = new URL(`http://${config.control.listen}`);
  // Browsers resolve every name below localhost to this machine, and allow passkeys there.
  const url = `http://staff.aratu.localhost:${port}`;
  const provider = await startProvider(`${url}/company`);
  await writeFile(file, JSON.stringify({ ...config, staff: { url, oidc: provider.settings } }));
  return {
    url,
    api: `http://${config.control.listen}/control/v1`,
    run: async (...words: string[]) => (await tomada(...words, '--data', node.company.data)).trim(),
    restart: async () => {
      await node.kill();
      node.start();
      await expect(() => ask(node.company, '/devices')).toPass();
    },
    end: async () => {
      provider.end();
      await node.kill();
      await rm(folder, { recursive: true });
    },
  };
}

accountTest('staff sign in by passkey and OpenID Connect, and each change has a name', async ({
  page, browser, site, complaints,
}) => {
  accountTest.slow();
  await site.restart();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('WebAuthn.enable');
  await devTools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true,
      isUserVerified: true,
    },
  });

  // The first administrator is the only person who needs a command on the node's machine.
  await page.goto(await site.run('staff', 'invite', ana, '--role', 'admin'));
  await expect(button(page, 'Create a passkey')).toBeVisible();
  await glance(page, 'an invitation');
  await button(page, 'Create a passkey').click();
  await expect(page.getByRole('banner')).toContainText(ana);
  await button(page, 'Sign out').click();
  await button(page, 'Sign in with a passkey').click();
  await page.getByRole('link', { name: 'Access' }).click();
  await act(page, 'Invite a person', async () => {
    await page.getByLabel('Name or email address').fill(bia);
    await page.getByRole('checkbox', { name: /^operate/ }).check();
  });
  await expect(page.getByText(`${site.url}/company#invitation=`)).toBeVisible();
  await act(page, 'Create a token', () => page.getByLabel('Name of the token').fill('monitor'));
  const headers = { authorization: `Bearer ${await page.getByText(/^tomada_/).innerText()}` };

  const other = await browser.newPage();
  await signInAtProvider(other, site.url, 'stranger');
  await expect(other.getByRole('alert')).toContainText('has no account here');
  await signInAtProvider(other, site.url, 'bia');
  await expect(other.getByRole('banner')).toContainText(bia);
  await expect(other.getByRole('link', { name: 'Access' })).toHaveCount(0);

  // Sign-ins, tokens and the audit log survive a kill.
  await site.restart();
  await other.reload();
  await other.getByRole('link', { name: 'Devices' }).click();
  await act(other, 'Make a token', () => other.getByRole('textbox').fill('posto'));
  await expect(other.getByRole('heading', { name: 'station/posto' })).toBeVisible();
  expect((await fetch(`${site.api}/status`, { headers })).status).toBe(200);
  expect((await fetch(`${site.api}/devices`, { headers, method: 'POST' })).status).toBe(403);
  await site.run('device', 'revoke', 'station/posto');

  await page.reload();
  await expect(page.getByRole('region', { name: 'Audit log' })).toContainText('revokeDevice');
  await glance(page, 'the access page');
  await page.getByRole('listitem').filter({ hasText: `staff:${bia}` }).getByRole('button').click();
  await page.getByRole('form').getByRole('button', { name: 'End sign-in' }).click();
  await expect(page.getByRole('listitem').filter({ hasText: `staff:${bia}` })).toHaveCount(0);
  await other.reload();
  await expect(other.getByRole('heading', { name: 'You are not signed in' })).toBeVisible();
  await other.close();

  // Saved roles stay checked, and a change applies to the current sign-in.
  await act(page, 'Change roles', () => page.getByRole('checkbox', { name: /^govern/ }).check());
  await expect(page.getByRole('banner')).toContainText('vote, manage access');

  const log = JSON.parse(await site.run('staff', 'log', '--json')) as
    { actor: string; action: string; subject: string | null; status: number }[];
  expect(log.reverse().map((x) => `${x.actor} ${x.action} ${x.subject ?? '-'} ${x.status}`))
    .toEqual([
      `control.token inviteStaff ${ana} as look, admin 200`,
      `staff:${ana} signIn passkey 204`,
      `staff:${ana} signOut - 204`,
      `staff:${ana} signIn passkey 204`,
      `staff:${ana} inviteStaff ${bia} as look, operate 200`,
      `staff:${ana} createApiToken monitor as look 200`,
      `staff:${bia} signIn oidc 204`,
      `staff:${bia} createDeviceToken station/posto 200`,
      'token:monitor enrollDevice - 403',
      'control.token revokeDevice station/posto 200',
      expect.stringMatching(/^staff:ana\S+ revokeSignIns [0-9a-f]{8} 200$/),
      `staff:${ana} setStaffRoles ${ana} as look, govern, admin 200`,
    ]);
  // The browser reports each 401, and each request while the node restarts.
  const expected = /401 \(Unauthorized\)|503 \(Service|net::ERR_(CONNECTION|EMPTY)/;
  expect(complaints.splice(0).filter((each) => !expected.test(each))).toEqual([]);
});
