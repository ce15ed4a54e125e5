// Addresses within an app. They follow the '#', so that a reload or a shared link keeps them.
import { readable } from 'svelte/store';

export interface Address {
  /** The decoded path: "#/blocks/12" is ['blocks', '12']. */
  parts: string[];
  query: URLSearchParams;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export function parseAddress(hash: string): Address {
  const [path = '', ...search] = hash.replace(/^#/, '').split('?');
  return {
    parts: path.split('/').filter((part) => part !== '').map(decode),
    query: new URLSearchParams(search.join('?')),
  };
}

/** Builds an address, without its empty query values: ['blocks', 12] is "#/blocks/12". */
export function link(parts: (string | number)[], query: Record<string, string> = {}): string {
  const filled = Object.entries(query).filter(([, value]) => value !== '');
  const tail = new URLSearchParams(filled).toString();
  const path = parts.map((part) => encodeURIComponent(String(part))).join('/');
  return tail === '' ? `#/${path}` : `#/${path}?${tail}`;
}

export const address = readable<Address>(parseAddress(''), (set) => {
  const read = () => set(parseAddress(location.hash));
  read();
  addEventListener('hashchange', read);
  return () => removeEventListener('hashchange', read);
});

/** Opens an address. With `replace`, the current one leaves the browser's history. */
export function go(hash: string, { replace = false } = {}): void {
  if (!replace) {
    location.hash = hash;
    return;
  }
  history.replaceState(null, '', hash);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Changes query values of the current address, such as a list's filters. '' removes a value. */
export function setQuery(values: Record<string, string>): void {
  const { parts, query } = parseAddress(location.hash);
  go(link(parts, { ...Object.fromEntries(query), ...values }), { replace: true });
}
