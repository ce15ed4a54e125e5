// Signs in a member or an auditor. The token is a cookie, because event streams and downloads
// cannot send a header. The browser forgets it when it closes.
import type { Network } from './api';
import type { Route } from './route';

const form = /^tomada-reader-[\w-]{182}$/;
const openViews: Route['view'][] = ['stations', 'site', 'prices', 'unknown'];

export const isToken = (text: string): boolean => form.test(text);

/** Whether the node withholds entries from this browser. */
export const isLocked = (network: Network | null): boolean =>
  network !== null && network.restrictedAudit && network.reader === null;

/** Whether the node withholds the stops of recent trips from this browser. */
export const isVisitor = (network: Network | null): boolean =>
  network !== null && !network.clock.simulated && network.reader === null;

export const needsToken = (view: Route['view']): boolean => !openViews.includes(view);

/** Stores a token, or deletes the stored one. */
export function keepToken(token: string | null): void {
  const secure = location.protocol === 'https:' ? '; Secure' : '';
  const age = token === null ? '; Max-Age=0' : '';
  document.cookie = `tomada-reader=${token ?? ''}; Path=/; SameSite=Strict${secure}${age}`;
}

/** The staff app links to "#TOKEN/PATH". The token must not stay in the address. */
export function takeTokenFromAddress(): void {
  const [token = '', ...path] = location.hash.slice(1).split('/');
  if (isToken(token)) {
    keepToken(token);
    history.replaceState(null, '', `#/${path.join('/')}`);
  }
}
