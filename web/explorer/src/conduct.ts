import type { Conduct } from './api';
import type { Key } from './i18n/translate';

/** How a company keeps its word: a part of what was asked of it or promised to it. */
export interface Rate {
  name: Key;
  part: number;
  of: number;
}

/** Those of a company that anything is known of. */
export function rates(conduct: Omit<Conduct, 'failedDisputes'> | null): Rate[] {
  if (conduct === null) {
    return [];
  }
  const { accepted, refused, silent, served, broken, used, unused } = conduct;
  const all: Rate[] = [
    { name: 'company.acceptance', part: accepted, of: accepted + refused + silent },
    { name: 'company.kept', part: served, of: served + broken },
    { name: 'company.noShow', part: unused, of: used + unused },
  ];
  return all.filter((rate) => rate.of > 0);
}
