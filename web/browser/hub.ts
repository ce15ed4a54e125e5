// A simulated OCPI 2.2.1 hub. It lists eMSPs with one card each, and keeps the CDRs that it gets.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

const [tokenA, tokenC] = ['token-a-of-the-hub', 'token-c-of-the-hub'];
const modules = {
  credentials: 'SENDER', hubclientinfo: 'SENDER', tokens: 'SENDER',
  locations: 'RECEIVER', tariffs: 'RECEIVER', sessions: 'RECEIVER', cdrs: 'RECEIVER',
};

const partyOf = (id: string) =>
  ({ country_code: id.slice(0, 2).toUpperCase(), party_id: id.slice(3).toUpperCase() });

export async function startHub(self: string, emsps: readonly { party: string; card: string }[]) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const url = `${origin}/versions`;
  const updated = { last_updated: '2026-01-01T00:00:00Z' };
  const tokens = emsps.map(({ party, card }) => ({
    ...partyOf(party), ...updated, uid: card, type: 'RFID', contract_id: `${party.toUpperCase()}-C${card}`,
    issuer: party, valid: true, whitelist: 'ALWAYS',
  }));
  const responses: Record<string, unknown> = {
    '/versions': [{ version: '2.2.1', url: `${origin}/details` }],
    '/details': {
      version: '2.2.1',
      endpoints: Object.entries(modules)
        .map(([identifier, role]) => ({ identifier, role, url: `${origin}/${identifier}` })),
    },
    '/credentials': {
      token: tokenC, url, roles: [{ ...partyOf(self), role: 'HUB', business_details: { name: 'Test hub' } }],
    },
    '/hubclientinfo': emsps.map(({ party }) =>
      ({ ...partyOf(party), ...updated, role: 'EMSP', status: 'CONNECTED' })),
    '/tokens': tokens,
    ...Object.fromEntries(tokens.map((token) =>
      [`/tokens/${token.uid}/authorize`, { allowed: 'ALLOWED', token }] as const)),
  };
  // A retry has the same ID.
  const cdrs = new Map<string, { to: string; cdr: object }>();

  const serve = async (request: IncomingMessage, response: ServerResponse) => {
    const { headers, method } = request;
    const path = new URL(request.url ?? '', origin).pathname.replace(/\/$/, '');
    const body = await text(request);
    if (![tokenA, tokenC].some((token) => headers.authorization === `Token ${btoa(token)}`)) {
      response.writeHead(401).end();
      return;
    }
    if (method === 'POST' && path === '/cdrs') {
      const cdr = JSON.parse(body) as { id: string };
      const to = `${String(headers['ocpi-to-country-code'])}-${String(headers['ocpi-to-party-id'])}`;
      cdrs.set(cdr.id, { to: to.toLowerCase(), cdr });
    }
    response.setHeader('content-type', 'application/json').end(JSON.stringify(
      { data: responses[path], status_code: 1000, timestamp: new Date().toISOString() }));
  };
  // A node that is killed can leave a request incomplete.
  server.on('request', (request, response) => void serve(request, response).catch(() => response.destroy()));

  return {
    url,
    tokenA,
    /** Returns the CDRs whose routing headers name a party. */
    cdrsFor: (party: string) => [...cdrs.values()].filter(({ to }) => to === party).map(({ cdr }) => cdr),
    end() {
      server.closeAllConnections();
      server.close();
    },
  };
}

export type Hub = Awaited<ReturnType<typeof startHub>>;
