// This browser's Web Push subscription.
import { get } from 'svelte/store';
import { language } from '../../shared/reader';
import { call } from './api';
import { company } from './company.svelte';

export const isPushSupported = (): boolean =>
  'serviceWorker' in navigator && 'PushManager' in globalThis && 'Notification' in globalThis;

export async function currentSubscription(): Promise<PushSubscription | null> {
  const worker = isPushSupported() ? await navigator.serviceWorker.getRegistration() : undefined;
  return await worker?.pushManager.getSubscription() ?? null;
}

async function register(subscription: PushSubscription): Promise<void> {
  const { endpoint, keys } = subscription.toJSON();
  const body = { endpoint, p256dh: keys?.p256dh, auth: keys?.auth, language: get(language) };
  await call('POST subscriptions', { body });
}

/** Returns false without permission. Call it from a tap, or Safari does not ask for permission. */
export async function subscribe(key: string): Promise<boolean> {
  if (await Notification.requestPermission() !== 'granted') {
    return false;
  }
  const { pushManager } = await navigator.serviceWorker.ready;
  const applicationServerKey = Uint8Array.from(
    atob(key.replace(/-/g, '+').replace(/_/g, '/')), (each) => each.charCodeAt(0));
  const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  try {
    await register(subscription);
  } catch (cause) {
    await subscription.unsubscribe();
    throw cause;
  }
  return true;
}

/** Registers the subscription again. The node ties it to the current secret and language. */
export async function renewSubscription(): Promise<void> {
  const subscription = await currentSubscription();
  if (subscription && company.pushKey !== undefined) {
    await register(subscription);
  }
}

export async function unsubscribe(): Promise<void> {
  const subscription = await currentSubscription();
  if (subscription) {
    const body = { endpoint: subscription.endpoint };
    // If the node is unreachable, it learns of this from the push service.
    await Promise.all([
      call('POST subscriptions/removed', { body }).catch(() => {}), subscription.unsubscribe(),
    ]);
  }
}
