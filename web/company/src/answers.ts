// What the page reads of the control API's answers (docs/operations.md). The node that serves the
// page gives them, so both are of one version.

export interface Money { amount: number; currency: string }

export type Role = 'look' | 'operate' | 'money';

export interface SignIn {
  company: string;
  roles: Role[];
  /** Wall time; null for a program's token. */
  until: string | null;
  explorer: string | null;
}

export interface Status {
  phase: string;
  height: number;
  networkHeight: number;
  clockFactor: number;
  ledgerNow: string;
  members: string[];
  reachable: string[];
  guilty: string[];
  notVoting: string;
}

export interface Station {
  id: string;
  online: boolean;
  evses: { uid: string; status: string; reservation: string | null }[];
}

export interface Weekly { day: string; fromMinute: number; untilMinute: number }

export interface Hours {
  week: Weekly[];
  opened: { from: string; until: string }[];
  closed: { from: string; until: string }[];
}

export interface PutLocation {
  location: string;
  name: string;
  address: string;
  city: string;
  latitudeE6: number;
  longitudeE6: number;
  timeZone: string;
  hours?: Hours;
}

export interface PutEvse {
  evse: string;
  location: string;
  connectors: { number: number; standard: string; powerType: string; maxPowerW: number }[];
  tariff: string;
}

export interface Price {
  type: string;
  priceMicros: number;
  stepSize: number;
  vatMicros?: number;
}

export type Restrictions = Record<string, string | number | string[]>;

/** Simple ones have no restrictions; the rest of a list is sent back as it came. */
export interface PriceList {
  id: string;
  tariff: {
    currency: string;
    taxIncluded?: string;
    elements: { components: Price[]; restrictions?: Restrictions }[];
  };
}

export type Published =
  | { kind: 'PutLocation'; body: PutLocation }
  | { kind: 'PutEvse'; body: PutEvse }
  | { kind: 'PutTariff' | 'PutOcpiTariff'; body: PriceList }
  | {
      kind: 'SetEvseAvailability';
      body: { evse: string; availability: string; validUntil: string };
    };

export interface Position { company: string; net: Money }

export interface Payment {
  number: number;
  from: string;
  to: string;
  amount: Money;
  state: string;
  referenceHash?: string;
}

export interface OpenPayment {
  period: number;
  due: string;
  payment: Payment;
  reference: string;
  referenceHash: string;
  /** Absent while nobody has denied it or voted on it. */
  contest?: {
    denial?: string;
    votes: { company: string; isPaid: boolean }[];
    endedAt?: string;
    reportedAgainAt?: string;
  };
  /** The members that voted to write it off. Absent before edition 3. */
  writeOffVotes?: string[];
}

export interface Bill {
  session: string;
  home: string;
  evse: string;
  period: { from: string; until: string };
  energyWh: number;
  total: Money;
  state: string;
  settledIn?: number;
}

/** A reservation that was not kept: by the owner, or by a driver who did not come. */
export interface Penalty {
  leg: string;
  owner: string;
  home: string;
  reason: string;
  at: string;
  penalty: Money;
  settledIn?: number;
}

/** A page of a company's claims of a period. */
export interface Statement {
  items: { broken?: Penalty }[];
  /** Charges, by session or leg, that the company can still dispute. */
  disputable: string[];
  before?: number;
}

export interface Dispute {
  session: string;
  debtor: string;
  creditor: string;
  reason: string;
  evidence: string;
  total: Money;
  admitted: Money;
  state: string;
  answer?: string;
  votes: { company: string; upholds: boolean }[];
}

export interface Limit {
  creditor: string;
  debtor: string;
  limit: Money;
  owed: Money;
  near: boolean;
}

export interface Accounts {
  period: number;
  from: string;
  cutOff?: string;
  positions: Position[];
  payments: Payment[];
  forecast: Position[];
  open: OpenPayment[];
  disputes: { until: string; dispute: Dispute; cdr?: Bill; impossibleEnergy?: boolean }[];
  limits: Limit[];
}

export interface Proposal {
  id: string;
  kind: string;
  leaving: string | null;
  joining: string | null;
  joiningIdentity: string | null;
  proposedBy: string;
  proposedAt: string;
  votes: string[];
  votesNeeded: number;
  approved: boolean;
  awaited: string[];
}

export interface Network {
  phase: string;
  self: string;
  members: string[];
  names: Record<string, string>;
  candidates: { company: string; name: string; identityKey: string }[];
  proposals: Proposal[];
  founding: string;
  troubles: string[];
  upgrade: {
    edition: number;
    next: number | null;
    members: { company: string; version: string; connected: boolean; ready: boolean }[];
    votes: string[];
    votesNeeded: number;
  } | null;
}

export type Rules = Record<string, number>;

export interface RulesAnswer {
  rules: Rules;
  votesNeeded: number;
  asked: { rules: Rules; votes: string[] }[];
}

export interface Running {
  session: {
    id: string;
    home: string;
    evse: string;
    start: { at: string; meterWh: number };
    lastAt: string;
    lastMeterWh: number;
  };
  cost?: Money;
}

export interface Device { kind: string; id: string; credential: string; until: string | null }

export interface Estimate {
  from: string;
  charges: { minutes: number; energyWh: number; total: Money }[];
  unusual?: { type: string; currency: string; micros: number; usualMicros: number };
}

/** Everything that the page shows, as it was at one moment. Null: there is no network yet. */
export interface Facts {
  signIn: SignIn;
  status: Status;
  stations: Station[];
  published: Published[] | null;
  accounts: Accounts | null;
  network: Network;
  rules: RulesAnswer | null;
  running: Running[] | null;
  devices: Device[] | null;
  /** Wall time of the answers. */
  atMs: number;
}
