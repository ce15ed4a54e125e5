import { sha256 } from '@noble/hashes/sha2.js';

export type Bytes = Uint8Array<ArrayBuffer>;

const utf8 = new TextEncoder();

/** Text in UTF-8. */
export const bytesOf = (text: string): Bytes => utf8.encode(text);

export function joined(...parts: Uint8Array[]): Bytes {
  const whole = new Uint8Array(parts.reduce((sum, each) => sum + each.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

export const hashOf = (...parts: Uint8Array[]): Bytes => sha256(joined(...parts));

export const hex = (bytes: Uint8Array) =>
  Array.from(bytes, (each) => each.toString(16).padStart(2, '0')).join('');

export const unhex = (text: string): Bytes =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

export const same = (one: Uint8Array, other: Uint8Array) =>
  one.length === other.length && one.every((each, i) => each === other[i]);

/** Padded standard base64 in its one spelling, or null. */
export function unbase64(text: string): Bytes | null {
  try {
    const raw = atob(text);
    return btoa(raw) === text ? Uint8Array.from(raw, (each) => each.charCodeAt(0)) : null;
  } catch {
    return null;
  }
}
