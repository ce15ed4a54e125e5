// MQTT 5 over a WebSocket of the page's own origin.
import { newId } from './ids';

/** Why there is no connection. */
export type Loss =
  /** The node rejected the credential. */
  | 'refused'
  /** The driver's other tabs and phones use all the connections that a car may have. */
  | 'elsewhere'
  /** The network or the node is down. */
  | 'away';

export class WireError extends Error {
  constructor(readonly loss: Loss) {
    super(loss);
  }
}

export interface Wire {
  /** Resolves when the node has stored the message. */
  send(topic: string, payload: string, retained?: boolean): Promise<void>;
  close(): void;
}

export interface WireOptions {
  /** car/ana */
  user: string;
  secret: string;
  /** The topics to subscribe to. */
  down: string;
  /** The message that the broker publishes if the connection breaks. */
  will?: { topic: string; payload: string };
  heard: (topic: string, payload: string) => void;
  lost: (loss: Loss) => void;
}

export type Connect = (options: WireOptions) => Promise<Wire>;

const badUserOrPassword = 0x86;
const notAuthorized = 0x87;
const quotaExceeded = 0x97;
const connectMs = 10_000;
const keepaliveS = 30;
/** Each tab has its own session, and the node sends every reply and event to all of them. */
const tab = newId().slice(-8);

const lossOf = (code: unknown): Loss =>
  code === badUserOrPassword || code === notAuthorized
    ? 'refused'
    : code === quotaExceeded
      ? 'elsewhere'
      : 'away';

export const connect: Connect = async (options) => {
  // The library is large, so the app renders before it is loaded.
  const { default: mqtt } = await import('mqtt');
  const address = `${location.origin.replace(/^http/, 'ws')}/mqtt`;
  const client = mqtt.connect(address, {
    protocolVersion: 5,
    clientId: `${options.user}/drive-${tab}`,
    username: options.user,
    password: options.secret,
    clean: true,
    reconnectPeriod: 0,
    connectTimeout: connectMs,
    keepalive: keepaliveS,
    // The other kind runs in a worker that the page's policy forbids.
    timerVariant: 'native',
    ...(options.will && {
      will: { ...options.will, payload: options.will.payload as never, qos: 1, retain: true },
    }),
  });
  // Messages can arrive before the subscription is acknowledged.
  client.on('message', (topic, payload) =>
    options.heard(topic, new TextDecoder().decode(payload)),
  );
  let loss: Loss = 'away';
  client.on('disconnect', (packet) => (loss = lossOf(packet.reasonCode)));
  await new Promise<void>((resolve, reject) => {
    const fail = (failed?: Error & { code?: unknown }) => {
      client.end(true);
      reject(new WireError(lossOf(failed?.code)));
    };
    client.once('error', fail);
    client.once('close', () => fail());
    client.once('connect', () => {
      client.subscribe(options.down, { qos: 1 }, (failed) => {
        if (failed) {
          fail(failed);
          return;
        }
        client.removeAllListeners('close');
        resolve();
      });
    });
  });
  client.on('error', () => {});
  client.once('close', () => options.lost(loss));
  return {
    send: async (topic, payload, retain = false) => {
      await client.publishAsync(topic, payload, { qos: 1, retain });
    },
    close: () => client.end(true),
  };
};
