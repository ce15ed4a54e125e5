// Signs in with a link, a passkey or an OpenID Connect provider.
import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import { get, writable } from 'svelte/store';
import { HttpError } from '../../shared/http';
import type { Key } from './i18n/en';
import { control, refresh } from './world';

/** The code of the invitation that opened the page, until it is accepted. */
export const invitation = writable<string | null>(null);

/** Why the latest sign-in failed. */
export const refusal = writable<{ key: Key; why: string } | null>(null);

async function attempt(signIn: () => Promise<unknown>, key: Key = 'signIn.failed'): Promise<void> {
  refusal.set(null);
  try {
    await signIn();
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    const isCancelled = !(cause instanceof HttpError) && (cause as Error).name === 'NotAllowedError';
    refusal.set({ key: isCancelled ? 'signIn.cancelled' : key, why });
  }
}

/** Removes a code from the address bar and the browser's history. */
const clearAddress = () => history.replaceState(null, '', location.pathname);

/** Uses the link, invitation or redirect of a provider that opened the page, if there is one. */
export async function open(): Promise<void> {
  const [, kind, code] = /^#(code|invitation)=([0-9a-f]+)$/.exec(location.hash) ?? [];
  const query = new URLSearchParams(location.search);
  const state = query.get('state');
  // An invitation stays in the address until it is accepted, so that a reload keeps it.
  invitation.set(kind === 'invitation' ? code ?? null : null);
  if (kind === 'code' && code !== undefined) {
    clearAddress();
    await attempt(() => control.signIn(code), 'signIn.spent');
  } else if (state !== null) {
    clearAddress();
    const granted = query.get('code');
    // Anyone can write this address, so only the short error code of OAuth is shown.
    const error = /^[a-z_]{1,40}$/.exec(query.get('error') ?? '')?.[0] ?? 'invalid_request';
    await attempt(
      () => (granted === null ? Promise.reject(new Error(error)) : control.finishOidc(granted, state)));
  }
  await refresh();
}

/** Signs in with a passkey. With an invitation, it creates the passkey first. */
export const signInWithPasskey = (): Promise<void> => attempt(async () => {
  const code = get(invitation);
  const { ticket, options } = await control.startPasskey(code);
  const optionsJSON = options as never;
  await control.finishPasskey(ticket, code === null
    ? await startAuthentication({ optionsJSON })
    : await startRegistration({ optionsJSON }));
  await refresh();
  if (code !== null) {
    clearAddress();
    invitation.set(null);
  }
});

/** Leaves for the provider, which redirects back to this page. */
export const signInAtProvider = (): Promise<void> =>
  attempt(async () => location.assign(await control.startOidc(get(invitation))));
