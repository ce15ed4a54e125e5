// The eMSPs outside the network, which roaming partners bring.
import { link } from '../../../shared/router';
import type { Result } from '../routes';
import { monthName } from '../sessions/history';

export type Outside = Result<'/outside', 'get'>;
export type Party = Outside['parties'][number];
export type PartnerPayment = Outside['payments'][number];

/** Returns the address of a connection's page, with its list filtered to one eMSP. */
export const partyLink = (connection: string, party: string): string =>
  link(['ocpi', 'connections', connection], { q: party });

/** Formats a month such as 202701. */
export const partnerMonthName = (month: number, language: string): string =>
  monthName(String(month).replace(/\d\d$/, '-$&'), language);
