// A node that lies: a real one, behind a server that changes what it answers.
import { createPrivateKey, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Company } from './network';

/** What becomes of an answer; null leaves it as it is. */
export type Lie = (path: string, body: Buffer) => Buffer | string | null;

export class Liar {
  private readonly server: Server;
  lie: Lie = () => null;

  private constructor(private readonly honest: string) {
    this.server = createServer((asked, answer) => {
      const path = asked.url ?? '/';
      const { host: _, 'accept-encoding': __, ...headers } = asked.headers;
      const how = { method: asked.method, headers };
      const forwarded = request(`${this.honest}${path}`, how, (told) => {
        const { 'content-length': ___, ...kept } = told.headers;
        answer.writeHead(told.statusCode ?? 502, kept);
        if (told.headers['content-type']?.startsWith('text/event-stream')) {
          told.pipe(answer);
          return;
        }
        const parts: Buffer[] = [];
        told.on('data', (part: Buffer) => parts.push(part));
        told.on('end', () => {
          const body = Buffer.concat(parts);
          answer.end(this.lie(path, body) ?? body);
        });
      });
      forwarded.on('error', () => answer.destroy());
      answer.on('close', () => forwarded.destroy());
      asked.pipe(forwarded);
    });
  }

  static async before(company: Company): Promise<Liar> {
    const liar = new Liar(company.address);
    liar.server.listen(0, '127.0.0.1');
    await once(liar.server, 'listening');
    return liar;
  }

  get address(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Gone at once, as a node that is killed. */
  async end(): Promise<void> {
    const closed = once(this.server, 'close');
    this.server.close();
    this.server.closeAllConnections();
    await closed;
  }
}

// RFC 8410: what stands before the 32 bytes of an Ed25519 key.
const pkcs8 = Buffer.from('302e020100300506032b657004220420', 'hex');

const keyOf = (company: Company, name: 'identity' | 'voting') => createPrivateKey({
  key: Buffer.concat([pkcs8, readFileSync(join(company.data, 'keys', `${name}.seed`))]),
  format: 'der',
  type: 'pkcs8',
});

/** A head with another root, that these companies cosign as they did the true one. */
export function forged(note: string, companies: readonly Company[]): string {
  const [text = '', signatures = ''] = note.split('\n\n');
  const [origin = '', size = ''] = text.split('\n');
  const other = `${origin}\n${size}\n${Buffer.alloc(32, 7).toString('base64')}\n`;
  const lines = signatures.split('\n').filter((line) => line.startsWith(`\u2014 ${origin}/`));
  const signed = companies.flatMap((company) => {
    const config = JSON.parse(readFileSync(join(company.data, 'tomada.json'), 'utf8')) as {
      company: string;
    };
    const [, name, base64] = lines
      .find((line) => line.includes(`/${config.company} `))?.split(' ') ?? [];
    if (name === undefined || base64 === undefined) {
      return [];
    }
    const before = Buffer.from(base64, 'base64').subarray(0, 12);
    const message = `cosignature/v1\ntime ${before.readBigUInt64BE(4)}\n${other}`;
    const signature = sign(null, Buffer.from(message), keyOf(company, 'identity'));
    return `\u2014 ${name} ${Buffer.concat([before, signature]).toString('base64')}`;
  });
  return `${other}\n${signed.join('\n')}\n`;
}

/** Returns evidence of two conflicting votes by a company. See "Votes" in spec/encoding.md. */
export async function endorseTwoBlocks(company: Company, height: number): Promise<object> {
  const read = async (path: string): Promise<unknown> => (await fetch(company.address + path)).json();
  const { id: network, self: signer } = await read('/v1/network') as { id: string; self: string };
  const { seal: { governanceRoot: members } } =
    await read(`/v1/blocks/${height}`) as { seal: { governanceRoot: string } };
  const hex = (value: number, bytes: number) => value.toString(16).padStart(2 * bytes, '0');
  const [endorse, ballot] = [2, 0];
  const [first, second] = [hex(1, 32), hex(2, 32)].map((digest) => {
    const fields = network + hex(endorse, 1) + hex(height, 8) + hex(ballot, 4) + members + digest;
    const message = Buffer.concat([Buffer.from('tomada/v1/vote\0'), Buffer.from(fields, 'hex')]);
    const signature = sign(null, message, keyOf(company, 'voting')).toString('hex');
    return { type: 'ENDORSE', height, ballot, digest, lockedBallot: -1, signer, signature };
  });
  return { network, members, first, second };
}
