import type { components } from '../../api-types';

export type Details = components['schemas']['CompanyDetails'];
export type CompanyRecord = components['schemas']['CompanyRecord'];

/** The fields that decide where money goes. */
export const accountFields = ['iban', 'number', 'bankCode', 'branch', 'bic', 'pixKey', 'currency'] as const;

export const detailFields = [
  'legalName', 'taxId', 'registration', 'address', 'postcode', 'town', 'state', 'country', 'email',
  'phone', 'peppol',
] as const;

export const fields = ['name', ...accountFields, ...detailFields] as const;

export type Field = (typeof fields)[number];
export type Draft = Record<Field, string>;

export function draftOf(record: Partial<CompanyRecord>): Draft {
  return Object.fromEntries(fields.map((field) => [field, record[field] ?? ''])) as Draft;
}

/** Builds the record to save, without the empty fields. */
export function recordOf(company: string, draft: Draft): CompanyRecord {
  const filled = fields
    .map((field) => [field, draft[field].trim()] as const)
    .filter(([, value]) => value !== '')
    .map(([field, value]) => [field, field === 'currency' ? value.toUpperCase() : value] as const);
  return { company, ...Object.fromEntries(filled) } as CompanyRecord;
}

/** Lists the account fields that differ, apart from spaces and case. */
export function changedFields(before: Draft, after: Draft): Field[] {
  const plain = (text: string) => text.replace(/\s/g, '').toUpperCase();
  return accountFields.filter((field) => plain(before[field]) !== plain(after[field]));
}

/** Shows an IBAN in groups of four, which are easier to compare and to read out. */
export function grouped(field: Field, value: string): string {
  return field === 'iban'
    ? value.replace(/\s/g, '').toUpperCase().replace(/.{4}(?=.)/g, '$& ')
    : value;
}
