import { mount, type Component } from 'svelte';
import './app.css';
import './forms.css';
import { takeLanguageFromAddress } from './languageLink';

/** The worker downloads every file of its app, which would delay the first page's own requests. */
const workerDelayMs = 2_000;

/** Renders an app, and registers the service worker that caches its files (see shell.ts). */
export function start(app: Component, page: 'index' | 'drive' | 'company' | 'demo'): void {
  const target = document.getElementById('app');
  if (target === null) {
    throw new Error(`${page}.html has no element with the id "app".`);
  }
  takeLanguageFromAddress();
  mount(app, { target });

  // The demo's page is of no use without its process.
  if (page === 'demo') {
    return;
  }
  // Browsers offer service workers only over HTTPS and on localhost.
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) {
    return;
  }
  const scope = page === 'index' ? '/' : `/${page}`;
  setTimeout(() => {
    void navigator.serviceWorker.register(`/${page}-worker.js`, { scope }).catch(() => {});
  }, workerDelayMs);
}
