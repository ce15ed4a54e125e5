// A real OpenID Connect provider on this machine. Any password signs in the user NAME, whose email
// address is NAME@aratu.example.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

/** Its characters need escaping in HTTP Basic authentication. */
const clientSecret = 'a secret: 100% +private';
const clientId = 'tomada-staff';

const form = `<!doctype html><link rel="icon" href="data:,"><form method="post">
  <label>User <input name="user"></label><button>Continue</button></form>`;

export async function startProvider(redirectUri: string) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const provider = new Provider(issuer, {
    clients: [{ client_id: clientId, client_secret: clientSecret, redirect_uris: [redirectUri] }],
    claims: { email: ['email', 'email_verified'] },
    pkce: { required: () => true },
    cookies: { keys: ['only for tests'] },
    ttl: { Interaction: 600, Grant: 600, Session: 600, AccessToken: 600, IdToken: 600 },
    // The built-in login page loads a font from the internet.
    features: { devInteractions: { enabled: false } },
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({ sub, email: `${sub}@aratu.example`, email_verified: true }),
    }),
  });
  const handle = provider.callback();
  const serve = async (request: IncomingMessage, response: ServerResponse) => {
    if (!request.url?.startsWith('/interaction/')) {
      await handle(request, response);
    } else if (request.method === 'GET') {
      response.setHeader('content-type', 'text/html').end(form);
    } else {
      const accountId = new URLSearchParams(await text(request)).get('user') ?? '';
      const grant = new provider.Grant({ accountId, clientId });
      grant.addOIDCScope('openid email');
      await provider.interactionFinished(
        request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
    }
  };
  server.on('request', (request, response) => void serve(request, response));
  const end = () => {
    server.closeAllConnections();
    server.close();
  };
  return { settings: { issuer, clientId, clientSecret }, end };
}
