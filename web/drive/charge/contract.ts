// The MQTT messages of quotes and sessions. docs/asyncapi.yaml describes them.
import type { Money } from '../contract';

export interface Quote {
  tariff: string;
  energyWh: number;
  maximum: Money;
}

export interface QuoteReply {
  quote: Quote;
  estimate: Money;
  durationMs: number;
  canStart: boolean;
  leaveBy?: string;
  leg?: string;
}

export interface StartRequest {
  evse: string;
  connector?: number | undefined;
  leg?: string | undefined;
  untilFull?: boolean | undefined;
  quote?: Quote;
}

/** A session has an `authorization` if it is ad hoc, and a `leg` if it is reserved. */
export interface SessionId {
  authorization?: string;
  leg?: string;
}

export interface Waiting extends SessionId {
  evse: string;
  requestedAt: string;
}

export interface Progress extends SessionId {
  evse: string;
  startedAt: string;
  at: string;
  energyWh: number;
  cost: Money;
  ended: boolean;
  powerW?: number;
  socPermille?: number;
  quote?: Quote;
  stopping?: boolean;
}

export const idOf = ({ authorization, leg }: SessionId): string => authorization ?? leg ?? '';
