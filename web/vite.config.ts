/// <reference types="vitest/config" />
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { qrWorker } from './qrWorker.ts';
import { shell } from './shell.ts';

// What a built page may do: run and style itself, and read its own origin. The explorer and the demo
// may also read the nodes that their server lists in a header. The development server injects
// inline styles, so it goes without.
const policy = (page: string) => [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  // The node's header narrows this to its own origin and the map's tile server.
  "img-src 'self' http: https:",
  "font-src 'self'",
  `connect-src 'self'${/(index|demo)\.html$/.test(page) ? ' http: https:' : ''}`,
  "manifest-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

const contentSecurityPolicy: Plugin = {
  name: 'content-security-policy',
  apply: 'build',
  transformIndexHtml: (_, { filename }) => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: policy(filename) },
      injectTo: 'head-prepend',
    },
  ],
};

// Each page of the first level is built: index.html is the explorer.
const pages = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith('.html'))
  .map((name) => join(import.meta.dirname, name));

/** Small modules that several apps need for their first page. */
const common = new RegExp(String.raw`node_modules/(svelte|@lucide)/|/shared/(`
  + String.raw`ui/(Shell|PageHeader|Lazy|Loaded|Copy|Empty|Stat|Sign|Badge|Prices)|`
  + String.raw`map/(geo|locationQuery|Sign)|station|priceLines|table|start)\.`);

export default defineConfig({
  plugins: [svelte(), contentSecurityPolicy, qrWorker, shell('index', 'drive', 'company')],
  build: {
    outDir: '../src/Server/wwwroot',
    emptyOutDir: true,
    reportCompressedSize: false,
    target: ['es2022', 'safari16'],
    modulePreload: { polyfill: false },
    // A data: address would need a wider policy.
    assetsInlineLimit: 0,
    rolldownOptions: {
      input: pages,
      // Over HTTP/1.1 a browser requests six files at a time, so dozens of tiny ones are slow.
      // An icon that only one page uses stays with that page.
      output: { codeSplitting: { groups: [{ name: 'common', test: common, minShareCount: 2 }] } },
    },
  },
  server: {
    proxy: Object.fromEntries(
      ['/v1', '/checkpoint', '/tile'].map((path) => [path, 'http://127.0.0.1:5199']),
    ),
  },
  test: {
    include: ['*/**/*.test.ts'],
    environment: 'node',
    // Starting a process for each file costs more than the tests do.
    isolate: false,
    pool: 'threads',
    setupFiles: 'shared/testSetup.ts',
    // The default limits of a few seconds would fail on a busy machine.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
});
