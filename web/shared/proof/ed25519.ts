// Ed25519 with the strict rules of spec/encoding.md, so that every browser agrees with the nodes.
import { hex, type Bytes } from './bytes';

type Check = (key: Bytes, message: Bytes, signature: Bytes) => Promise<boolean>;

const p = 2n ** 255n - 19n;
const order = 2n ** 252n + 27742317777372353535851937790883648493n;
const orderEightY = 0x7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7n;
const smallOrderYs = [0n, 1n, p - 1n, orderEightY, p - orderEightY];

const littleEndian = (bytes: Bytes) => BigInt(`0x${hex(bytes.slice().reverse())}`);

function isStrictPoint(bytes: Bytes): boolean {
  const y = BigInt.asUintN(255, littleEndian(bytes));
  return y < p && !smallOrderYs.includes(y);
}

/** Browsers differ in which of these encodings they accept, so they are checked here. */
const isStrict = (key: Bytes, signature: Bytes): boolean =>
  key.length === 32 && signature.length === 64
  && isStrictPoint(key) && isStrictPoint(signature.slice(0, 32))
  && littleEndian(signature.slice(32)) < order;

async function byBrowser(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  const imported = await crypto.subtle.importKey('raw', key, 'Ed25519', false, ['verify']);
  return crypto.subtle.verify('Ed25519', imported, signature, message);
}

/** The library's own `verify` multiplies by the cofactor, which accepts more signatures. */
async function byLibrary(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  const [{ ed25519: { Point } }, { sha512 }] =
    await Promise.all([import('@noble/curves/ed25519.js'), import('@noble/hashes/sha2.js')]);
  const r = signature.slice(0, 32);
  const h = littleEndian(sha512.create().update(r).update(key).update(message).digest()) % order;
  const expected = Point.BASE.multiplyUnsafe(littleEndian(signature.slice(32)))
    .subtract(Point.fromBytes(key).multiplyUnsafe(h));
  return hex(expected.toBytes()) === hex(r);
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
    return isStrict(key, signature) && await (check ?? await chosen)(key, message, signature);
  } catch {
    return false;
  }
}

/** For the tests, which try both. */
export const checks = { byBrowser, byLibrary };
