// The MQTT messages of quotes and sessions. docs/asyncapi.yaml describes them.
import type { Events, Replies, Requests } from '../api-types';
import type { Sent } from '../contract';

export type QuoteReply = Replies['quote'];
export type StartRequest = Sent<'start'>;
export type Progress = Events['progress'];

/** A session has an `authorization` if it is ad hoc, and a `leg` if it is reserved. */
export type SessionId = Requests['stop'];

export type Waiting = SessionId & { evse: string; requestedAt: string; isUnconfirmed?: boolean };

export const idOf = ({ authorization, leg }: SessionId): string => authorization ?? leg ?? '';
