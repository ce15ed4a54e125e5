// The statements that companies write in disputes. The ledger has only their hashes.
import type { components } from '../api-types';
import { control } from '../world';

export type Statement = components['schemas']['DisputeStatement'];

export interface Draft { text: string; fileHash: string | null }

export const emptyDraft = (): Draft => ({ text: '', fileHash: null });

export const isWritten = (draft: Draft): boolean => draft.text.trim() !== '';

/** Stores a statement on the node, and returns its hash for the transaction. */
export const store = async (draft: Draft): Promise<string> =>
  (await control.post('/dispute-statements', draft)).hash;
