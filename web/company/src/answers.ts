// Short names for the control API's types. `npm run types` generates api-types.ts from its OpenAPI
// document.
import type { components } from './api-types';

type Schemas = components['schemas'];

export type Money = Schemas['Money'];
export type SignIn = Omit<Schemas['SignIn'], 'roles'> & { roles: Role[] };
export type Status = Schemas['Status'];
export type PutLocation = Schemas['LedgerPutLocation'];
export type PutEvse = Schemas['LedgerPutEvse'];
export type Payment = Schemas['LedgerPayment'];
export type OpenPayment = Schemas['OpenPayment'];
export type Dispute = Schemas['LedgerDispute'];
export type Limit = Schemas['CreditLimit'];
export type Accounts = Schemas['MoneyOverview'];
export type Proposal = Schemas['Proposal'];
export type Network = Schemas['Network'];
export type Rules = Schemas['LedgerRules'];
export type RulesAnswer = Schemas['Rules'];
export type Device = Schemas['Device'];
export type Estimate = Schemas['Estimate'];
export type Hours = NonNullable<PutLocation['hours']>;
export type Weekly = Hours['week'][number];
export type Restrictions =
  NonNullable<Schemas['LedgerOcpiTariff']['elements'][number]['restrictions']>;

/** The kinds of transaction that /published returns. */
export type Published = Extract<Schemas['LedgerBody'], {
  kind: 'PutLocation' | 'PutEvse' | 'PutTariff' | 'PutOcpiTariff' | 'SetEvseAvailability';
}>;

export type Role = 'look' | 'operate' | 'money' | 'govern' | 'admin';

/** The records that every page needs. A field is null until the network exists. */
export interface Facts {
  signIn: SignIn;
  status: Status;
  accounts: Accounts | null;
  network: Network;
  rules: RulesAnswer | null;
  ocpi: Schemas['Ocpi'] | null;
  /** The wall time at which they were read. */
  atMs: number;
}
