// Exchanges a company's sign-in link for a credential.
import type { Reply } from '../contract';
import { newId } from '../ids';
import { WireError, type Connect } from '../wire';

export interface Credential {
  company: string;
  car: string;
  secret: string;
}

const responseTimeoutMs = 20_000;

/** Reads a link that ends with #/link/br-aaa/ana/TOKEN. Returns null for any other text. */
export function readLink(text: string): Credential | null {
  const found = /#\/link\/([a-z]{2}-[a-z0-9]{3})\/([a-z0-9-]{1,40})\/([0-9A-Za-z_-]{16,128})$/.exec(
    text.trim(),
  );
  const [, company = '', car = '', secret = ''] = found ?? [];
  return found ? { company, car, secret } : null;
}

/** Reads a pairing code as a person typed it, or from a link that ends with #/pair/CODE. */
export function readCode(text: string): string | null {
  const code = text.replace(/^.*#\/pair\//, '').replace(/[\s-]/g, '').toUpperCase()
    .replace(/O/g, '0').replace(/[IL]/g, '1');
  return /^[0-9A-Z]{10}$/.test(code) ? code : null;
}

export type Enrolled =
  | { state: 'done'; credential: Credential }
  /** The token was already used, has expired, or is wrong. */
  | { state: 'rejected' }
  | { state: 'offline' };

/**
 * Exchanges a token, or the current secret, for a new secret. This signs the car's other devices
 * out. A token stays valid until the first connection with the new secret, so a lost reply is safe.
 */
export async function enroll(link: Credential, connect: Connect): Promise<Enrolled> {
  const prefix = `tomada/1/${link.company}/car/${link.car}`;
  const id = newId();
  const envelope = { v: 1, id, ts: new Date().toISOString(), bs: 0, seq: 0, body: {} };
  let finish: (secret?: string) => void = () => {};
  const response = new Promise<string | undefined>((resolve) => (finish = resolve));
  const timer = setTimeout(() => finish(), responseTimeoutMs);
  try {
    const wire = await connect({
      user: `car/${link.car}`,
      secret: link.secret,
      down: `${prefix}/dn/#`,
      heard: (topic, payload) => {
        const { body } = JSON.parse(payload) as { body: Reply };
        if (topic.endsWith('/reply/enroll') && body.re === id) {
          finish((body.body as { secret?: string } | undefined)?.secret);
        }
      },
      lost: () => finish(),
    });
    wire.send(`${prefix}/up/request/enroll`, JSON.stringify(envelope)).catch(() => finish());
    const secret = await response;
    wire.close();
    return secret === undefined
      ? { state: 'offline' }
      : { state: 'done', credential: { ...link, secret } };
  } catch (cause) {
    const isRejected = cause instanceof WireError && cause.loss === 'refused';
    return { state: isRejected ? 'rejected' : 'offline' };
  } finally {
    clearTimeout(timer);
  }
}
