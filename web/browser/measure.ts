// Figures for the report, as annotations of the test that met them. No test fails by a time.
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { test, type Page } from '@playwright/test';

export function annotate(type: string, value: number, unit: 'ms' | 'bytes'): void {
  test.info().annotations.push({ type, description: `${Math.round(value)} ${unit}` });
}

/**
 * From now on each page marks by its own clock when it has read what it is for, and when a
 * transaction is shown and checked: a test that looks from outside would add its own pace.
 */
export async function watch(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const markOnce = (name: string, isThere: boolean) => {
      if (isThere && performance.getEntriesByName(name).length === 0) {
        performance.mark(name);
      }
    };
    new MutationObserver(() => {
      const has = (selector: string) => document.querySelector(selector) !== null;
      const text = document.querySelector('main')?.textContent ?? '';
      markOnce('content', has('main h1') && !/(Loading|Carregando)…/.test(text));
      markOnce('row', has('main h1.sentence'));
      markOnce('checked', text.includes('Verified in your browser'));
    }).observe(document, { childList: true, subtree: true, characterData: true });
  });
}

/** Since the page was asked for, in ms. */
export const markOf = (page: Page, name: 'content' | 'row' | 'checked'): Promise<number> =>
  page.evaluate((each) => performance.getEntriesByName(each)[0]?.startTime ?? NaN, name);

/** Of a page that is watched, and ready. */
export async function firstContent(page: Page, what: string): Promise<void> {
  annotate(`first content of ${what}`, await markOf(page, 'content'), 'ms');
}

/** With gzip, which is all that a browser takes over plain http. */
async function wireBytes(address: string): Promise<number> {
  const [answer] = await once(
    get(address, { headers: { 'accept-encoding': 'gzip' } }), 'response') as [IncomingMessage];
  return (await buffer(answer)).length;
}

/**
 * All scripts that the page has needed so far. They are asked for again, for the browser tells the
 * unpacked size of one that the page's worker had already.
 */
export async function scriptBytes(page: Page, what: string): Promise<number> {
  const scripts = await page.evaluate(() => performance.getEntriesByType('resource')
    .map(({ name }) => name).filter((name) => name.endsWith('.js')));
  const sizes = await Promise.all([...new Set(scripts)].map(wireBytes));
  const bytes = sizes.reduce((sum, each) => sum + each, 0);
  annotate(`compressed script of ${what}`, bytes, 'bytes');
  return bytes;
}
