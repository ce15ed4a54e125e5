// What every browser test begins with.
import { expect, test as base, type Page } from '@playwright/test';
import type Axe from 'axe-core';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium, networkVariable } from './chromium';
import { firstContent, watch } from './measure';
import type { Company } from './network';

export { expect } from '@playwright/test';

interface Given {
  /** Of the one network that all tests share. Leave it running, and expect other tests' traces. */
  companies: [Company, Company, Company];
  /** What the page complained of; a test fails at the end if it complained of anything. */
  complaints: string[];
  /** Skips the test where there is no browser. */
  browserOrSkip: undefined;
}

/** Chromium's message if a test has stopped the node just when the service worker is registered. */
const workerUnreachable = 'An unknown error occurred when fetching the script.';
const workerBlocked = 'Service Worker registration blocked by Playwright';

export const test = base.extend<Given>({
  browserOrSkip: [
    // eslint-disable-next-line no-empty-pattern
    async ({}, use, info) => {
      info.skip(!existsSync(chromium), `${chromium} is not installed.`);
      await use(undefined);
    },
    { auto: true },
  ],
  // eslint-disable-next-line no-empty-pattern
  companies: async ({}, use) => {
    const response = await fetch(process.env[networkVariable] ?? '');
    if (!response.ok) {
      throw new Error(await response.text());
    }
    await use(await response.json() as Given['companies']);
  },
  complaints: [
    async ({ page }, use) => {
      const complaints: string[] = [];
      await watch(page);
      page.on('pageerror', (error) => complaints.push(String(error)));
      page.on('console', (message) => {
        const isComplaint = message.type() === 'error' || message.type() === 'warning';
        if (isComplaint && ![workerUnreachable, workerBlocked].includes(message.text())) {
          complaints.push(message.text());
        }
      });
      await use(complaints);
      expect(complaints, 'what the page complained of').toEqual([]);
    },
    { auto: true },
  ],
});

/** A test in which the apps register their service workers, for offline use and notifications. */
export const serviceWorkerTest = test.extend({ serviceWorkers: 'allow' });

/** Shown by a page when what it is for has been read. */
export type Ready = (page: Page) => Promise<void>;

/** A long check looks at everything; a short one leaves out what takes its time. */
export const isLong = Boolean(process.env.TOMADA_LONG);

/** Skips the running test outside a long check. */
export function requireLong(): void {
  test.skip(!isLong, './check --long runs it.');
}

const looks = [['en', 'light'], ['pt-BR', 'dark']] as const;

/**
 * Looks at a page in English on light and in Portuguese on dark, with no violation of accessibility
 * in either. Words and colours do not depend on each other, so two looks see all four. A short check
 * takes one of them for each page, in turn.
 */
export async function looksWell(page: Page, address: string, ready: Ready): Promise<void> {
  const turn = new URL(address).hash.length % looks.length;
  for (const [language, colorScheme] of looks.filter((_, i) => isLong || i === turn)) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    // Read by shared/reader.ts, as after a click on the language.
    await page.addInitScript((chosen) => {
      if (location.protocol !== 'about:') {
        localStorage.setItem('tomada.language', chosen);
      }
    }, language);
    // An address that differs only behind '#' would not load the page anew.
    await page.goto('about:blank');
    await page.goto(address);
    await ready(page);
    await firstContent(page, address.replace(new URL(address).origin, ''));
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    await hasNoViolation(page, `${address} in ${language} on ${colorScheme}`);
    await fitsPhone(page, address);
  }
}

/** Changes the language as a choice in another tab does, because not every page offers it. */
export async function useLanguage(page: Page, language: 'en' | 'pt-BR'): Promise<void> {
  await page.evaluate((chosen) => {
    localStorage.setItem('tomada.language', chosen);
    dispatchEvent(new StorageEvent('storage'));
  }, language);
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** What is shown now, in both looks, without opening the page anew. It is left in English. */
export async function looksWellNow(page: Page, what: string): Promise<void> {
  for (const [language, colorScheme] of [...looks].reverse()) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await useLanguage(page, language);
    await hasNoViolation(page, `${what} in ${language} on ${colorScheme}`);
    await fitsPhone(page, `${what} in ${language}`);
  }
}

/** The same in a long check; a short one takes only the look that the page has. */
export async function glance(page: Page, what: string): Promise<void> {
  if (isLong) {
    await looksWellNow(page, what);
  } else {
    await hasNoViolation(page, what);
    await fitsPhone(page, what);
  }
}

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
declare const axe: typeof Axe;

/** For states that no address leads to. */
export async function hasNoViolation(page: Page, what: string): Promise<void> {
  // Loading axe and copying its whole report cost more than running its rules.
  if (await page.evaluate(() => typeof axe === 'undefined')) {
    await page.evaluate(`${axeSource};undefined`);
  }
  const found = await page.evaluate(async () => {
    const { violations } = await axe.run({ resultTypes: ['violations'] });
    return violations.map(({ id, help, nodes }) => ({
      id, help, where: nodes.slice(0, 5).map((node) => `${node.target.join(' ')}: ${node.html}`),
    }));
  });
  expect(found, what).toEqual([]);
}

/** At the width of a small phone nothing is cut off or reached only by scrolling sideways. */
export async function fitsPhone(page: Page, address: string): Promise<void> {
  const wide = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 740 });
  const beyond = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect(beyond, `${address} is wider than 360 px by`).toBeLessThanOrEqual(0);
  if (wide !== null) {
    await page.setViewportSize(wide);
  }
}
