// Keeps the sign-in in an HttpOnly cookie as well. Safari deletes a site's other storage after
// seven days without a visit, and an app on an iPhone's Home Screen starts with cookies at most.
import { language } from '../../shared/reader';
import { driver } from '../driver.svelte';
import { call } from './api';
import { company } from './company.svelte';
import type { Credential } from './enroll';
import { renewSubscription, unsubscribe } from './push';

/** Set while the cookie may have outlived a sign-out, because the node was unreachable. */
const signedOutKey = 'tomada.drive.signedOut';

const ignore = () => {};

function markSignedOut(isSignedOut: boolean): void {
  try {
    localStorage.setItem(signedOutKey, String(isSignedOut));
  } catch {
    // Browsers that block storage also block cookies.
  }
}

/** Loads the company, and renews the cookie and the push subscription on each connection. */
export function startAccount(): void {
  void company.read();
  driver.on('online', () => {
    markSignedOut(false);
    call('PUT session').catch(ignore);
    company.read().then(renewSubscription).catch(ignore);
  });
  language.subscribe(() => {
    if (driver.state === 'online') {
      renewSubscription().catch(ignore);
    }
  });
}

/** Returns the credential from the cookie, or null. */
export async function restore(): Promise<Credential | null> {
  try {
    return localStorage.getItem(signedOutKey) === 'true'
      ? await call('DELETE session')
      : await call('GET session');
  } catch {
    return null;
  }
}

export async function signOut(): Promise<void> {
  markSignedOut(true);
  await Promise.allSettled([unsubscribe(), call('DELETE session')]);
  driver.signOut();
}
