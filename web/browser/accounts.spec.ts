// Staff sign in under a DNS name, following docs/how-to/staff-accounts.md on a node of their own.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { tomada } from './control';
import { initNode } from './node';
import { startProvider } from './provider';
import { expect, glance, test } from './test';

const ana = 'ana@aratu.example';
const bia = 'bia@aratu.example';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

/** Opens the form of an action, lets the caller fill it, and submits it. */
async function act(page: Page, name: string, fill: () => Promise<unknown>): Promise<void> {
  await button(page, name).first().click();
  await fill();
  await page.getByRole('dialog', { name }).getByRole('button', { name }).click();
}

async function signInAtProvider(page: Page, url: string, user: string): Promise<void> {
  await page.context().clearCookies();
  await page.goto(url);
  await button(page, 'Sign in at 127.0.0.1').click();
  await page.getByLabel('User').fill(user);
  await button(page, 'Continue').click();
}

/** Returns the name of the file behind a link. */
async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name }).click()]);
  return file.suggestedFilename();
}

/** Without the role money, a month's file is only a draft. */
async function closeMonths(page: Page, grantMoney: () => Promise<unknown>): Promise<void> {
  const steps = { drivers: 'Export for billing', journal: 'Export the journal' };
  const open = (step: string) => page.goto(new URL(`#/finance/${step}?month=2020-01`, page.url()).href);
  for (const step of Object.keys(steps)) {
    await open(step);
    expect(await download(page, 'Download draft')).toMatch(/-2020-01-draft\.xlsx$/);
    await expect(button(page, 'Close month')).toHaveCount(0);
  }

  await grantMoney();
  await page.reload();
  for (const [step, label] of Object.entries(steps)) {
    await open(step);
    await expect(page.getByText('This month is not closed')).toBeVisible();
    await glance(page, `a month that is not closed (${step})`);
    const bills = step === 'drivers' ? page.waitForEvent('download') : undefined;
    await act(page, 'Close month', () => expect(page.getByRole('dialog')).toContainText('January 2020'));
    if (bills) {
      expect((await bills).suggestedFilename()).toMatch(/-driver-bills-2020-01\.xlsx$/);
    }

    expect(await download(page, label)).toMatch(/-2020-01\.xlsx$/);
  }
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
  const { port } = new URL(node.control);
  // Browsers resolve every name below localhost to this machine, and allow passkeys there.
  const url = `http://staff.aratu.localhost:${port}`;
  const provider = await startProvider(`${url}/company`);
  await node.configure({ staff: { url, oidc: provider.settings } });
  return {
    url,
    api: `${node.control}/control/v1`,
    run: async (...words: string[]) => (await tomada(...words, '--data', node.company.data)).trim(),
    restart: () => node.start(),
    end: async () => {
      provider.end();
      await node.kill();
      await rm(folder, { recursive: true });
    },
  };
}

// The redirect back from the identity provider passes through the service worker.
accountTest.use({ serviceWorkers: 'allow' });

accountTest('staff sign in by passkey and OpenID Connect, and each change has a name', async ({
  page, browser, site, complaints,
}) => {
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
  await expect(page.getByRole('contentinfo')).toContainText(ana);
  await button(page, 'Sign out').click();
  await button(page, 'Sign in with a passkey').click();
  await page.getByRole('link', { name: 'Settings' }).click();
  await act(page, 'Invite user', async () => {
    await page.getByLabel('Email address or user name').fill(bia);
    await page.getByRole('checkbox', { name: /^Operations/ }).check();
  });
  await expect(page.getByText(`${site.url}/company#invitation=`)).toBeVisible();
  await page.getByRole('link', { name: 'API tokens' }).click();
  await act(page, 'Create token', () => page.getByLabel('Token name').fill('monitor'));
  const headers = { authorization: `Bearer ${await page.getByText(/^tomada_/).innerText()}` };

  const other = await browser.newPage();
  await signInAtProvider(other, site.url, 'stranger');
  await expect(other.getByRole('alert')).toContainText('has no account here');
  await signInAtProvider(other, site.url, 'bia');
  await expect(other.getByRole('contentinfo')).toContainText(bia);
  await other.getByRole('link', { name: 'Settings' }).click();
  await expect(other.getByRole('link', { name: 'Health checks' })).toBeVisible();
  await expect(other.getByRole('link', { name: 'Users' })).toHaveCount(0);

  // Sign-ins, tokens and the audit log survive a kill.
  await site.restart();
  await other.reload();
  await other.goto(`${site.url}/company#/devices`);
  await act(other, 'Create token', () => other.getByLabel('Device ID').fill('posto'));
  await expect(other.getByRole('img', { name: 'QR code of the token' })).toBeVisible();
  expect((await fetch(`${site.api}/status`, { headers })).status).toBe(200);
  expect((await fetch(`${site.api}/devices`, { headers, method: 'POST' })).status).toBe(403);
  await site.run('device', 'revoke', 'station/posto');

  await page.reload();
  await page.getByRole('link', { name: 'Audit log' }).click();
  await expect(page.getByRole('region', { name: 'Audit log' })).toContainText('Revoke device');
  await glance(page, 'the audit log');
  await page.getByRole('link', { name: 'Users' }).click();
  const signIn = page.getByRole('region', { name: 'Active sign-ins' })
    .getByRole('listitem').filter({ hasText: bia });
  await expect(signIn).toBeVisible();
  await glance(page, 'the users');
  await signIn.getByRole('button').click();
  await page.getByRole('dialog').getByRole('button', { name: 'End sign-in' }).click();
  await expect(signIn).toHaveCount(0);
  await other.reload();
  await expect(other.getByRole('heading', { name: 'Sign in' })).toBeVisible();
  await other.close();

  // Saved roles stay checked, and a change applies to the current sign-in.
  await act(page, 'Change roles', () => page.getByRole('checkbox', { name: /^Voting/ }).check());
  await expect(page.getByRole('contentinfo')).toContainText('voting, administration');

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

  // Another invitation keeps her roles, and as the last administrator she cannot remove herself.
  await act(page, 'Invite user', () => page.getByLabel('Email address or user name').fill(ana));
  // Bia's unsaved invitation is still shown above the settings.
  await expect(page.getByRole('region', { name: 'Users' })).toContainText(`${site.url}/company#invitation=`);
  await page.getByRole('listitem').filter({ hasText: ana }).getByRole('button', { name: 'Remove' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click();
  await expect(page.getByRole('dialog')).toContainText('is the last administrator');
  await page.keyboard.press('Escape');
  await closeMonths(page, () => site.run('staff', 'set-roles', ana, '--role', 'admin', '--role', 'money'));

  // The browser reports each 401, and each request while the node restarts.
  const expected =
    /401 \(Unauthorized\)|422 \(Unproc|503 \(Service|net::ERR_(CONNECTION|EMPTY|SOCKET_NOT_CONNECTED)/;
  expect(complaints.splice(0).filter((each) => !expected.test(each))).toEqual([]);
});
