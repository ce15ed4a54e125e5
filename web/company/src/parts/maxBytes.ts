// The node limits some texts in UTF-8 bytes, whereas `maxlength` counts characters.
import type { Attachment } from 'svelte/attachments';
import { get } from 'svelte/store';
import { t } from '../../../shared/ui/texts';

const utf8 = new TextEncoder();

/** Returns how many characters must go from the end of a text, so that it fits. */
export function excessOf(text: string, bytes: number): number {
  const { read } = utf8.encodeInto(text, new Uint8Array(bytes));
  return Array.from(text.slice(read)).length;
}

/** Keeps a form from being submitted while an input's text has too many bytes. */
export const maxBytes = (bytes = Infinity): Attachment<HTMLInputElement> => (input) => {
  const check = () => {
    const n = Number.isFinite(bytes) ? excessOf(input.value.trim(), bytes) : 0;
    input.setCustomValidity(n > 0 ? get(t)('tooLong', { n }) : '');
  };
  input.addEventListener('input', check);
  return () => input.removeEventListener('input', check);
};
