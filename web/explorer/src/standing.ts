// What a network withstands now, by who takes part in deciding.
import type { Consensus } from './api';
import type { Key } from './i18n/translate';
import { integer, type Language } from '../../shared/format';

type TakingPart = Pick<Consensus['members'][number], 'here' | 'blocks' | 'voted'>;

/** Blocks after which a company that never votes counts as one that does not. */
const muteAfter = 20;

/** Connected, but its votes do not come: its key may be lost, or its node may still catch up. */
export const isMute = ({ here, blocks, voted }: TakingPart): boolean =>
  here && voted === 0 && blocks >= muteAfter;

export interface Standing {
  text: Key;
  tone: 'good' | 'wait' | 'bad';
  values: { n: number; q: number; here: number; spare: number };
}

/** In one sentence: who is here, and how many may fail before nothing is decided any more. */
export function standingOf(members: readonly TakingPart[], q: number): Standing {
  const n = members.length;
  const here = members.filter((each) => each.here && !isMute(each)).length;
  const spare = here - q;
  const values = { n, q, here, spare };
  if (spare < 0) {
    return { text: 'standing.stopped', tone: 'bad', values };
  }
  if (n === 1) {
    return { text: 'standing.alone', tone: 'wait', values };
  }
  if (spare === 0) {
    return { text: 'standing.just', tone: 'wait', values };
  }
  return { text: here === n ? 'standing.all' : 'standing.some', tone: 'good', values };
}

/** Milliseconds as people say them: "25 ms", "2 s", "2.5 s". */
export const duration = (ms: number, language: Language): string =>
  ms < 1000
    ? `${integer(ms, language)} ms`
    : `${new Intl.NumberFormat(language, { maximumFractionDigits: 1 }).format(ms / 1000)} s`;
