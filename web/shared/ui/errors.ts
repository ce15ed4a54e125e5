import { derived } from 'svelte/store';
import { visible } from '../format';
import { HttpError } from '../http';
import { t } from './texts';

export const isUnreachable = (cause: unknown): boolean =>
  cause instanceof HttpError && [0, 502, 504].includes(cause.status);

/** Describes a failure to the user. The node translates its own rejections. */
export const errorText = derived(t, ($t) => (cause: unknown): string =>
  isUnreachable(cause)
    ? $t('error.offline')
    : visible(cause instanceof Error ? cause.message : String(cause)));
