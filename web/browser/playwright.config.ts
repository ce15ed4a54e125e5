import { defineConfig } from '@playwright/test';
import { chromium } from './chromium';
import { isLong } from './test';

// ./check counts what it finds here.
const results = process.env.TOMADA_BROWSER_RESULTS;

/** These start their own nodes. They run first, before the shared network has started. */
const ownNodes = ['accounts', 'demo', 'nodes', 'partners', 'proofs', 'setup', 'start', 'withheld']
  .map((name) => `${name}.spec.ts`);

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../../artifacts/browser',
  globalSetup: './setup.ts',
  fullyParallel: true,
  workers: 2,
  forbidOnly: true,
  projects: [{ name: 'own', testMatch: ownNodes }, { name: 'shared', testIgnore: ownNodes }],
  timeout: 180_000,
  expect: { timeout: 60_000 },
  reporter: results === undefined ? 'list' : [['list'], ['json', { outputFile: results }]],
  use: {
    browserName: 'chromium',
    locale: 'en-US',
    timezoneId: 'America/Bahia',
    viewport: { width: 1280, height: 800 },
    // Without a GPU, each frame of an animation costs CPU time.
    reducedMotion: isLong ? 'no-preference' : 'reduce',
    // A service worker downloads its whole app again in each test.
    serviceWorkers: isLong ? 'allow' : 'block',
    trace: 'off',
    launchOptions: {
      executablePath: chromium,
      args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking'],
    },
  },
});
