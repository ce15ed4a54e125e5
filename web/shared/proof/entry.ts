// An entry's own bytes as the record that a node shows of it (spec/encoding.md).
import { hashOf, hex, type Bytes } from './bytes';
import layout from './layout.json';
import { message } from './note';

type Cbor = number | string | boolean | Bytes | Cbor[] | Map<number, Cbor>;
export type Json = number | string | boolean | Json[] | { [name: string]: Json };

/** Of a kind that this page does not know: a newer program wrote it. */
export class Unknown extends Error {}

const records = layout.records as unknown as Record<string, Record<string, [string, string]>>;
const kinds = layout.kinds as unknown as Record<string, Record<string, string>>;
const enums = layout.enums as unknown as Record<string, Record<string, string>>;
const money = { 1: ['amount', ''], 2: ['currency', ''] } as const;
const window = { 1: ['from', 'Timestamp'], 2: ['until', 'Timestamp'] } as const;
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function decode(bytes: Bytes): Cbor {
  let at = 0;
  const take = (count: number) => {
    if (at + count > bytes.length) {
      throw new SyntaxError('the entry ends too early');
    }
    return bytes.slice(at, (at += count));
  };
  const argument = (info: number) => {
    if (info < 24) {
      return info;
    }
    return take(1 << (info - 24)).reduce((sum, each) => sum * 256 + each, 0);
  };
  const item = (): Cbor => {
    const first = take(1)[0] ?? 0;
    const major = first >> 5;
    if (major === 7) {
      return first === 0xf5;
    }
    const n = argument(first & 31);
    switch (major) {
      case 0: return n;
      case 1: return -1 - n;
      case 2: return take(n);
      case 3: return strict.decode(take(n));
      case 4: return Array.from({ length: n }, item);
      case 5: return new Map(Array.from({ length: n }, () => [item() as number, item()]));
      default: throw new SyntaxError(`byte ${first} begins nothing`);
    }
  };
  return item();
}

function fields(
  value: Cbor, of: Readonly<Record<string, readonly [string, string]>>,
): Record<string, Json> {
  if (!(value instanceof Map)) {
    throw new SyntaxError('a record is a map');
  }
  const shown: Record<string, Json> = {};
  for (const [key, each] of value) {
    const field = of[key];
    // Key 0 is the version of a record.
    if (field !== undefined) {
      shown[field[0]] = json(each, field[1].replace('?', ''));
    } else if (key !== 0) {
      throw new Unknown(`field ${key}`);
    }
  }
  return shown;
}

function json(value: Cbor, type: string): Json {
  if (type.startsWith('*') && Array.isArray(value)) {
    return value.map((each) => json(each, type.slice(1)));
  }
  const [kind, record, values] = [kinds[type], records[type], enums[type]];
  if (kind !== undefined && Array.isArray(value)) {
    const number = typeof value[0] === 'number' ? String(value[0]) : '?';
    const name = kind[number];
    if (name === undefined || value[1] === undefined) {
      throw new Unknown(`${type} ${number}`);
    }
    return { kind: name, body: json(value[1], name) };
  }
  if (record !== undefined) {
    return fields(value, record);
  }
  if (typeof value === 'number') {
    return type === 'Timestamp' ? new Date(value).toISOString() : values?.[value] ?? value;
  }
  if (type === 'Money' || type === 'TimeWindow') {
    return fields(value, type === 'Money' ? money : window);
  }
  if (value instanceof Uint8Array) {
    return hex(value);
  }
  if (typeof value === 'object') {
    throw new Unknown(type);
  }
  return value;
}

export interface ProvenTransaction { type: 'transaction'; id: string; shown: Record<string, Json> }
export interface ProvenSeal {
  type: 'seal'; height: number; firstIndex: number; count: number; time: string;
  stateRoot: string;
}
export type ProvenEntry = ProvenTransaction | ProvenSeal | { type: 'rule' };

/** Reads a record of the log by the name of its layout. */
export const readRecord = (bytes: Bytes, type: string): Json => json(decode(bytes), type);

/** How the ledger writes a value of an enum. */
export const numberOf = (type: string, name: string): number =>
  Number(Object.entries(enums[type] ?? {}).find(([, each]) => each === name)?.[0]);

export function readEntry(bytes: Bytes): ProvenEntry {
  const whole = decode(bytes);
  const { kind, body } = json(whole, 'Entry') as { kind: string; body: Record<string, Json> };
  if (kind === 'Seal') {
    return { type: 'seal', ...body } as unknown as ProvenSeal;
  }
  if (kind !== 'TransactionEntry') {
    return { type: 'rule' };
  }
  // The envelope has the unsigned bytes under 1: their hash is the id, whoever signed them.
  const envelope = decode(((whole as Cbor[])[1] as Map<number, Bytes>).get(1) ?? new Uint8Array());
  const unsigned = (envelope as Map<number, Bytes>).get(1) ?? new Uint8Array();
  const network = (decode(unsigned) as Map<number, Bytes>).get(1) ?? new Uint8Array();
  const signed = readRecord(unsigned, 'Transaction') as Record<string, Json>;
  const { kind: name, body: content } = signed.body as { kind: string; body: Json };
  const { company, lane, number, validUntil } = signed;
  return {
    type: 'transaction',
    id: hex(hashOf(message('tomada/v1/transaction', network, unsigned))),
    shown: {
      company, lane, number, validUntil, kind: name, body: content,
      outcome: { code: (body.outcome as { code: Json }).code }, effects: body.effects,
    } as Record<string, Json>,
  };
}
