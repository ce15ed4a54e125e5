// Steps for a network of two that restricts its audit.
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { ask, tomada } from './control';
import type { Company } from './network';
import { expect, glance } from './test';

const keyFile = (company: Company) => join(company.data, '../auditor.key');

/** The first member votes in the staff app, and the second one with the command. */
export async function restrictAudit(staff: Page, first: Company, second: Company): Promise<void> {
  const [key = ''] = /[0-9a-f]{64}/.exec(await tomada('audit', 'create-key', '--out', keyFile(first))) ?? [];
  await staff.evaluate(() => (location.hash = '#/network/rules'));
  await staff.getByRole('button', { name: 'Propose a change' }).click();
  await staff.getByLabel('Restricted audit').check();
  await staff.getByLabel('Auditor’s name').fill('Ipê');
  await staff.getByRole('button', { name: 'Add auditor' }).click();
  await expect(staff.getByRole('alert')).toContainText('64 hexadecimal digits');
  await staff.getByLabel('Public key').fill(key);
  await staff.getByRole('button', { name: 'Add auditor' }).click();
  await glance(staff, 'rules with an auditor');
  await staff.getByRole('main').getByRole('button', { name: 'Submit proposal' }).first().click();
  await staff.getByRole('dialog').getByRole('button', { name: 'Submit proposal' }).click();
  await expect(staff).toHaveURL(/network\/votes$/);
  await tomada(
    'company', 'set-rules', '--restricted-audit', 'on', '--add-auditor', `Ipê=${key}`,
    '--data', second.data);
  await expect.poll(() => ask(first, '/rules')).toMatchObject({ rules: { restrictedAudit: true } });
}

/** A visitor sees only chargers, an auditor signs in, and staff follow their link. */
export async function readRestricted(staff: Page, browser: Browser, company: Company): Promise<void> {
  const page = await browser.newPage();
  const title = page.getByRole('heading', { name: 'This ledger is restricted' });
  await page.goto(`${company.address}/#/trips`);
  await expect(title).toBeVisible();
  await glance(page, 'the sign-in page');
  await page.getByRole('main').getByRole('link', { name: 'Prices' }).click();
  await expect(page.getByRole('main')).toContainText('Aratu');

  const { id } = await (await fetch(`${company.address}/v1/network`)).json() as { id: string };
  const signIn = async (network: string) => {
    const token = await tomada('audit', 'token', '--key', keyFile(company), '--network', network);
    await page.getByLabel('Reader token').fill(token);
    await page.getByRole('button', { name: 'Sign in' }).click();
  };
  await page.goto(`${company.address}/#/governance`);
  await signIn('0'.repeat(64));
  await expect(page.getByRole('alert')).toContainText('did not accept this token');
  await signIn(id);
  await expect(page.getByText('Signed in as Ipê')).toBeVisible();
  await expect(page.getByRole('region', { name: /rules/i }).first()).toBeVisible();
  await expect(page.getByRole('definition').filter({ hasText: /^Ipê \(/ })).toBeVisible();
  // The proof decodes the rules with their auditors.
  await expect(page.getByRole('main').getByText('✓').first()).toBeVisible();
  await glance(page, 'governance with an auditor');
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(title).toBeVisible();
  await page.close();

  const app = staff.url();
  await staff.getByRole('link', { name: 'Public explorer' }).click();
  await expect(staff.getByText('Signed in as br-aaa')).toBeVisible();
  await expect(staff).toHaveURL(`${company.address}/#/`);
  await staff.goto(app);
}
