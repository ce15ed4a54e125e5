// Finance staff enter a partner's bank account, and see it when the account changes.
import { ask } from './control';
import { expect, glance, hasNoViolation, test } from './test';

test('a changed bank account must be confirmed, and stays marked', async ({
  page, companies, complaints,
}) => {
  const { company } = await ask(companies[1], '/sign-in') as { company: string };
  const { address } = await ask(companies[0], '/links', { roles: ['money'] }) as { address: string };
  await page.goto(address);
  await expect(page.getByRole('navigation', { name: 'Main navigation' })).toBeVisible();
  await page.goto(`${new URL(address).origin}/company#/finance/accounts`);
  const card = page.getByRole('region').filter({ hasText: company });
  const dialog = page.getByRole('dialog');
  const save = dialog.getByRole('button', { name: 'Save' });

  await card.getByRole('button', { name: /^Add / }).click();
  await dialog.getByLabel('Account holder').fill('<b>Baobá</b> Ltda');
  await dialog.getByLabel('Only for this currency').fill('chf');
  await dialog.getByLabel('IBAN').fill('DE89370400440532013001');
  await expect(save).toBeDisabled();
  await dialog.getByRole('checkbox').check();
  await save.click();
  await expect(dialog.getByRole('alert')).toContainText('check its digits');
  await dialog.getByLabel('IBAN').fill('de89 3704 0044 0532 0130 00');
  await expect(save).toBeDisabled();
  await dialog.getByRole('checkbox').check();
  await save.click();
  await expect(card).toContainText('<b>Baobá</b> Ltda');
  await expect(card).toContainText('This account was entered or changed by');
  await glance(page, 'the company details');

  await card.getByRole('button', { name: 'Edit' }).last().click();
  await dialog.getByLabel('Town').fill('Recife');
  await expect(save).toBeEnabled();
  await dialog.getByLabel('IBAN').fill('DE79000000000000000002');
  await expect(dialog).toContainText('Before: DE89 3704 0044 0532 0130 00');
  await expect(dialog).toContainText('After: DE79 0000 0000 0000 0000 02');
  await dialog.getByRole('checkbox').check();
  await hasNoViolation(page, 'a changed account');
  await save.click();
  await expect(card).toContainText('DE79 0000');

  await card.getByRole('button', { name: 'Remove' }).last().click();
  await dialog.getByRole('button', { name: 'Remove' }).click();
  await expect(card).not.toContainText('DE79 0000');
  expect(complaints.splice(0).filter((each) => !each.includes('400 (Bad Request)'))).toEqual([]);
});
