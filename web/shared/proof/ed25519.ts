import type { Bytes } from './bytes';

type Check = (key: Bytes, message: Bytes, signature: Bytes) => Promise<boolean>;

async function byBrowser(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  const imported = await crypto.subtle.importKey('raw', key, 'Ed25519', false, ['verify']);
  return crypto.subtle.verify('Ed25519', imported, signature, message);
}

async function byLibrary(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  const { ed25519 } = await import('@noble/curves/ed25519.js');
  return ed25519.verify(signature, message, key, { zip215: false });
}

/** Older browsers have no Ed25519, and none has any over plain HTTP from another machine. */
async function hasBrowser(): Promise<boolean> {
  try {
    // The base point: any browser that knows the algorithm takes it as a key.
    const point = new Uint8Array(32).fill(0x66);
    point[0] = 0x58;
    await crypto.subtle.importKey('raw', point, 'Ed25519', false, ['verify']);
    return true;
  } catch {
    return false;
  }
}

// Known by the time that the first head comes.
const chosen: Promise<Check> = hasBrowser().then((has) => (has ? byBrowser : byLibrary));

/** Whether the signature is of this key. A key or signature of another form is of nobody. */
export async function isSignedBy(
  key: Bytes, message: Bytes, signature: Bytes, check?: Check,
): Promise<boolean> {
  try {
    return await (check ?? await chosen)(key, message, signature);
  } catch {
    return false;
  }
}

/** For the tests, which try both. */
export const checks = { byBrowser, byLibrary };
