import { derived } from 'svelte/store';
import type { Reply } from './contract';
import { t } from './rejections.texts';

/** Explains a rejection in the driver's language: by its reason, or else by its code. */
export const rejectionText = derived(t, ($t) => (reply: Pick<Reply, 'code' | 'reason'>): string =>
  $t([`reason.${reply.reason ?? ''}`, `code.${reply.code}`].find(t.has) ?? 'code.INTERNAL'));
