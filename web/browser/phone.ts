// The parts of the driver app that several tests use.
import { expect, type Locator, type Page } from '@playwright/test';

export const viewport = { width: 390, height: 844 };

export const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true });
export const heading = (page: Page, name: string | RegExp) =>
  page.getByRole('heading', { name, exact: true });
export const tab = (page: Page, name: string) => page
  .getByRole('navigation', { name: 'Main navigation' })
  .getByRole('link', { name, exact: true }).click();
export const next = (page: Page) => page.getByRole('region', { name: 'Next stop' });
export const code = (page: Page) => next(page).locator('code');
export const states = (page: Page) => page.getByRole('list', { name: 'Stops' }).locator('.badge');
export const dialog = (page: Page) => page.getByRole('dialog');
export const fact = (within: Locator, name: string) =>
  within.locator(`dt:text-is("${name}") + dd`);

export async function choose(page: Page, field: string, place: string): Promise<void> {
  await page.getByRole('combobox', { name: field, exact: true }).fill(place);
  await page.getByRole('listbox')
    .getByRole('option', { name: new RegExp(`^${place}`) }).first().click();
}

export async function review(page: Page): Promise<void> {
  await button(page, 'Review and reserve').click();
  await expect(button(page, /^Reserve \d/)).toBeEnabled();
}
