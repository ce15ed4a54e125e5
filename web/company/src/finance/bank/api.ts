// The routes of the bank journal.
import { time, type Language } from '../../../../shared/format';
import type { components } from '../../api-types';
import { control } from '../../world';

export type Schemas = components['schemas'];
export type Review = Schemas['BankReview'];
export type Match = Schemas['BankPayment'];
export type Entry = Schemas['BankEntry'];

/** Stores a decision on an entry's ID or a payment's reference. */
export type Decide = (
  action: 'ACCEPT' | 'DISMISS' | 'RELEASE' | 'UNDO', subject: string, references?: string[],
  keptBy?: string,
) => Promise<unknown>;

/** `BankFileLimits.FileBytesMax`, in MiB. */
export const fileMebibytesMax = 256;

export function importFiles(files: File[]): Promise<Schemas['BankImport']> {
  const sizes = files.map((each) => each.size).join(',');
  return control.post('/bank/imports', new Blob(files), { sizes });
}

export const fileUrl = (id: string): string =>
  `/control/v1/bank/payment-files/${encodeURIComponent(id)}`;

/** Formats a bank's date, which is the same in every time zone. */
export const dayOf = (day: string, language: Language): string =>
  time(`${day}T12:00:00Z`, 'day', language, 'UTC');

export const partnerOf = ({ payment, isIncoming }: Match): string =>
  isIncoming ? payment.from : payment.to;
