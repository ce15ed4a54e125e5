// A Web Push service on this machine. Other people's libraries check what the node sends: http_ece
// decrypts it (RFC 8291), and jose verifies the VAPID token (RFC 8292).
import type { BrowserContext } from '@playwright/test';
import { importJWK, jwtVerify } from 'jose';
import { createECDH, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect } from './test';

export interface Push {
  title: string;
  body: string;
  address: string;
}

export async function startPushService() {
  const ece = createRequire(import.meta.url)('http_ece') as {
    decrypt: (body: Buffer, options: object) => Buffer;
  };
  const privateKey = createECDH('prime256v1');
  const keys = {
    p256dh: privateKey.generateKeys('base64url'), auth: randomBytes(16).toString('base64url'),
  };
  const received: Push[] = [];
  const errors: unknown[] = [];
  let serverKey = '';

  async function read(request: IncomingMessage): Promise<Push> {
    const { authorization = '', ttl, 'content-encoding': encoding } = request.headers;
    const [, token = '', key] = /^vapid t=([^,]+), ?k=(.+)$/.exec(authorization) ?? [];
    expect([key, encoding, Number(ttl) > 0]).toEqual([serverKey, 'aes128gcm', true]);
    const point = Buffer.from(serverKey, 'base64url');
    const part = (at: number) => point.subarray(at, at + 32).toString('base64url');
    const signer = await importJWK({ kty: 'EC', crv: 'P-256', x: part(1), y: part(33) }, 'ES256');
    const { payload } = await jwtVerify(token, signer, { audience: origin, algorithms: ['ES256'] });
    expect(payload.sub).toMatch(/^mailto:/);
    expect(payload.exp).toBeLessThanOrEqual(Date.now() / 1000 + 24 * 3600);
    const options = { version: 'aes128gcm', privateKey, authSecret: keys.auth };
    return JSON.parse(ece.decrypt(await buffer(request), options).toString()) as Push;
  }

  const server = createServer((request, response) => {
    read(request).then((push) => received.push(push), (cause: unknown) => errors.push(cause))
      .finally(() => response.writeHead(201).end());
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  return {
    origin,
    received,
    close: () => server.close().closeAllConnections(),

    /** Waits for the message with a title. */
    async next(title: string): Promise<Push | undefined> {
      const find = () => received.find((each) => each.title === title);
      await expect.poll(() => errors[0] ?? find(), title).toBeDefined();
      expect(errors).toEqual([]);
      return find();
    },

    /** Makes a browser subscribe here, so that it never contacts its vendor's service. */
    async serve(context: BrowserContext): Promise<void> {
      await context.exposeFunction('subscribedWith', (key: number[]) => {
        serverKey = Buffer.from(key).toString('base64url');
      });
      await context.addInitScript((json) => {
        const subscription = { ...json, toJSON: () => json, unsubscribe: () => sessionStorage.clear() };
        const { subscribedWith } = globalThis as unknown as Record<string, (key: number[]) => unknown>;
        Object.assign(Notification, { requestPermission: () => 'granted' });
        Object.assign(PushManager.prototype, {
          getSubscription: () => (sessionStorage.getItem('subscribed') ? subscription : null),
          subscribe: async ({ applicationServerKey }: { applicationServerKey: Uint8Array }) => {
            await subscribedWith?.([...applicationServerKey]);
            sessionStorage.setItem('subscribed', 'yes');
            return subscription;
          },
        });
      }, { endpoint: `${origin}/phone`, keys });
    },
  };
}
