// A simulated OCPP 1.6 charging station that a test operates step by step.
import { once } from 'node:events';
import { WebSocket } from 'ws';
import { untilGatewayServes } from './wait';

type Frame = [type: number, id: string, ...rest: unknown[]];
const [call, result] = [2, 3];

export class Charger {
  private readonly waiting = new Map<string, (frame: Frame) => void>();
  private sent = 0;
  private meterWh = 5_000;
  private transactionId = 0;
  /** The gateway's requests so far, as "Action payload". */
  readonly received: string[] = [];

  private constructor(private readonly socket: WebSocket) {
    socket.on('message', (data: Buffer) => {
      const frame = JSON.parse(data.toString()) as Frame;
      const [type, id, action] = frame;
      if (type === call) {
        const answer =
          action === 'GetConfiguration' ? { configurationKey: [] } : { status: 'Accepted' };
        this.received.push(`${String(action)} ${JSON.stringify(frame[3])}`);
        socket.send(JSON.stringify([result, id, answer]));
      } else {
        this.waiting.get(id)?.(frame);
      }
    });
  }

  /** Connects and boots once the gateway is ready. Throws if it rejects the password. */
  static async connect(url: string, user: string, password: string): Promise<Charger> {
    await untilGatewayServes(url);
    const socket = new WebSocket(url, 'ocpp1.6', { auth: `${user}:${password}` });
    const charger = new Charger(socket);
    await once(socket, 'open');
    await charger.call('BootNotification', { chargePointVendor: 'Acme', chargePointModel: 'DC60' });
    await charger.report('Available');
    return charger;
  }

  async call<T>(action: string, payload: object): Promise<T> {
    const id = String(++this.sent);
    const answered = new Promise<Frame>((resolve) => this.waiting.set(id, resolve));
    this.socket.send(JSON.stringify([call, id, action, payload]));
    const frame = await answered;
    if (frame[0] !== result) {
      throw new Error(`${action} failed: ${JSON.stringify(frame)}`);
    }
    return frame[2] as T;
  }

  report(status: string): Promise<unknown> {
    return this.call('StatusNotification', { connectorId: 1, errorCode: 'NoError', status });
  }

  /** Taps a card and returns the gateway's decision, such as "Accepted". */
  async authorize(idTag: string): Promise<string> {
    return (await this.call<{ idTagInfo: { status: string } }>('Authorize', { idTag }))
      .idTagInfo.status;
  }

  /** Starts a session at connector 1. */
  async start(idTag: string): Promise<void> {
    await this.report('Preparing');
    const timestamp = await this.now();
    ({ transactionId: this.transactionId } = await this.call<{ transactionId: number }>(
      'StartTransaction', { connectorId: 1, idTag, meterStart: this.meterWh, timestamp }));
    await this.report('Charging');
  }

  async deliver(energyWh: number, powerW: number): Promise<void> {
    this.meterWh += energyWh;
    const sampledValue = [
      { measurand: 'Energy.Active.Import.Register', unit: 'Wh', value: String(this.meterWh) },
      { measurand: 'Power.Active.Import', unit: 'W', value: String(powerW) },
    ];
    const [transactionId, timestamp] = [this.transactionId, await this.now()];
    await this.call('MeterValues',
      { connectorId: 1, transactionId, meterValue: [{ timestamp, sampledValue }] });
  }

  async stop(): Promise<void> {
    const { transactionId, meterWh: meterStop } = this;
    await this.call('StopTransaction', { transactionId, meterStop, timestamp: await this.now() });
    await this.report('Available');
  }

  async charge(idTag: string, energyWh: number): Promise<void> {
    await this.start(idTag);
    await this.deliver(energyWh, 50_000);
    await this.stop();
  }

  /** A charging station takes its time from the gateway. */
  private async now(): Promise<string> {
    return (await this.call<{ currentTime: string }>('Heartbeat', {})).currentTime;
  }

  close(): void {
    this.socket.terminate();
  }
}
