// Pages that start without their node: their own files are kept by a worker, and nothing else is,
// so that what people read is never older than it says.
import type { Plugin } from 'vite';

/** What every worker keeps beside the built files. */
const files = ['/favicon.svg', '/icon-192.png'];

const reads = ['/v1/*', '/tile/*', '/checkpoint'].map((pathname) =>
  ({ condition: { urlPattern: { pathname } }, source: 'network' }));

/** How long the node may take to answer for the page before the kept one is shown. */
const patienceMs = 5_000;

const addressOf = (page: string) => (page === 'index' ? '/' : `/${page}`);

/** Shows the driver's push messages, which the node has already translated. */
const notifications = `
addEventListener('push', (event) => {
  const { title, body, tag, address } = event.data.json();
  event.waitUntil(
    registration.showNotification(title, { body, tag, icon: '/icon-192.png', data: address }));
});
addEventListener('notificationclick', (event) => {
  event.notification.close();
  const url = page + event.notification.data;
  event.waitUntil((async () => {
    const [open] = await clients.matchAll({ type: 'window' });
    try {
      await (await open.focus()).navigate(url);
    } catch {
      await clients.openWindow(url);
    }
  })());
});
`;

const worker = (page: string, names: string[], mark: string) => `
const cacheName = 'shell-${page}-${mark}';
const page = '${addressOf(page)}';
const names = ${JSON.stringify([addressOf(page), ...files, ...names])};
addEventListener('install', (event) => {
  skipWaiting();
  // What the page reads need not pass through here, in browsers that can be told so.
  event.addRoutes?.(${JSON.stringify(reads)})?.catch(() => {});
  event.waitUntil(caches.open(cacheName).then((cache) => cache.addAll(names)));
});
addEventListener('activate', (event) => event.waitUntil((async () => {
  for (const name of await caches.keys()) {
    if (name.startsWith('shell-${page}-') && name !== cacheName) await caches.delete(name);
  }
  await clients.claim();
})()));
const kept = (name) => caches.match(name, { cacheName });
// Its headers say whom it may read, which changes without a new build. A page of another build has
// files that this worker does not keep, and comes with a worker of its own.
const keep = async (answer) => {
  const needed = (await answer.clone().text()).match(/\\/assets\\/[^"]+/g) ?? [];
  if (needed.every((name) => names.includes(name))) {
    await (await caches.open(cacheName)).put(page, answer);
  }
};
// The node is asked first. A gateway that answers for a dead node is as good as no node.
const fresh = async (event, name) => {
  const asked = fetch(event.request);
  const late = new Promise((resolve) => setTimeout(resolve, ${patienceMs}));
  try {
    const answer = await Promise.race([asked, late.then(() => kept(name))]) ?? await asked;
    if ([502, 503, 504].includes(answer.status)) return await kept(name) ?? answer;
    if (answer.ok && name === page) event.waitUntil(keep(answer.clone()).catch(() => {}));
    return answer;
  } catch {
    return await kept(name) ?? Response.error();
  }
};
addEventListener('fetch', (event) => {
  const { pathname, origin } = new URL(event.request.url);
  if (event.request.method !== 'GET' || origin !== location.origin || !names.includes(pathname)) {
    return;
  }
  // Names of built files change with their content.
  event.respondWith(pathname.startsWith('/assets/')
    ? kept(pathname).then((found) => found ?? fetch(event.request))
    : fresh(event, pathname));
});
${page === 'drive' ? notifications : ''}`;

/** Writes PAGE-worker.js for each page, with every file that PAGE.html can come to need. */
export const shell = (...pages: string[]): Plugin => ({
  name: 'shell',
  apply: 'build',
  generateBundle(_, bundle) {
    for (const page of pages) {
      const needed = new Set<string>();
      const seen = new Set<string>();
      const visit = (name: string) => {
        const chunk = bundle[name];
        if (seen.has(name) || !chunk) {
          return;
        }
        seen.add(name);
        // Of a script that only brings styles Vite writes nothing but these.
        const isStyle = chunk.type === 'chunk' && chunk.moduleIds.length > 0
          && chunk.moduleIds.every((id) => id.endsWith('.css'));
        if (!isStyle) {
          needed.add(name);
        }
        if (chunk.type === 'chunk') {
          const { importedCss, importedAssets } = chunk.viteMetadata ?? {};
          const parts = [...chunk.imports, ...chunk.dynamicImports];
          [...parts, ...(importedCss ?? []), ...(importedAssets ?? [])].forEach(visit);
        }
      };
      const entry = Object.values(bundle).find(
        (each) => each.type === 'chunk' && each.isEntry && each.name === page,
      );
      visit(entry?.fileName ?? '');
      const names = [...needed].sort();
      // Every name carries its content's hash.
      const mark = names.map((name) => name.replace(/^.*-|\..*$/g, '').slice(0, 3)).join('');
      this.emitFile({
        type: 'asset',
        fileName: `${page}-worker.js`,
        source: worker(page, names.map((name) => `/${name}`), mark),
      });
    }
  },
});
