// The addresses that 'tomada demo' prints when its network is up, while it goes on; in a long check
// also those after its table, when it stays up.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Page } from '@playwright/test';
import { end, environment, executable, prefix, startLimitMs } from './network';
import { expect, isLong, test } from './test';

/** Reads on until the three pages are named, and opens each. */
async function opens(page: Page, read: () => Promise<string>): Promise<void> {
  const addresses = new Map<string, string>();
  while (addresses.size < 3) {
    const line = await read();
    const [, whose, address] = /^\s+(explorer|driver|staff)\s+(http:\S+)$/.exec(line) ?? [];
    if (whose !== undefined && address !== undefined) {
      addresses.set(whose, address);
    }
    // The first stop of the trip is planned much later.
    expect(line).not.toContain('connect over MQTT');
  }
  await page.goto(addresses.get('explorer') ?? '');
  await expect(page.getByRole('link', { name: 'Ledger', exact: true })).toBeVisible();
  await page.goto(addresses.get('driver') ?? '');
  await expect(page.getByRole('link', { name: 'Plan', exact: true })).toBeVisible();
  await page.goto(addresses.get('staff') ?? '');
  await expect(page.getByRole('heading', { name: 'Dashboard' })).toBeVisible();
}

test('the demo begins with its three pages, and each opens', async ({ page, complaints }) => {
  test.setTimeout(startLimitMs);
  const demo = spawn(executable, [...prefix, 'demo'], {
    env: environment, stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const lines = createInterface({ input: demo.stdout })[Symbol.asyncIterator]();
    const read = async (): Promise<string> => {
      const line = await lines.next();
      if (line.done) {
        throw new Error('the demo has ended');
      }
      return line.value;
    };
    await opens(page, read);
    if (isLong) {
      // All of its story, and the table.
      while (!(await read()).includes('The network stays up')) {
        continue;
      }
      await opens(page, read);
      expect(demo.exitCode).toBeNull();
    }
  } finally {
    await end(demo);
  }
  // The page is left while it still asks.
  complaints.splice(0);
});
