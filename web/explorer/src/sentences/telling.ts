// How things are named in sentences: companies and places by their names, trips by the start of
// their id. The ledger's own spelling of each stands one click below.
import { energy, money, span, time, visible, type Language } from '../../../shared/format';
import { texts, type KeyOf } from '../../../shared/texts';
import { fill, type Values } from '../../../shared/words';
import { t as deeds } from './deeds.texts';
import { t as effects } from './effects.texts';

const phrases = texts({ ...deeds.table, ...effects.table });

export type Phrase = KeyOf<typeof phrases>;
export type { Values };

/** Names of companies, sites and EVSEs by id. */
export type Names = Pick<ReadonlyMap<string, string>, 'get'>;

export interface Reader {
  language: Language;
  names: Names;
  /** IANA name; the reader's own where it is absent. */
  zone?: string | undefined;
}

/** Enough of an id to tell two trips apart; a mark of omission would read as the sentence's end. */
const startOf = (id: string) => visible(id.slice(0, 6));

const instant = String.raw`\d{4}-\d\d-\d\dT[\d:.]+Z`;
/** A window or an instant, the ID of a company or of something that it owns, or a hash. */
const rawValue = new RegExp(
  String.raw`(${instant})(?:/(${instant}))?|\b[a-z]{2}-[a-z0-9]{3}\b(?:/[\w.*-]*\w)?|\b([0-9a-f]{64})\b`,
  'g',
);

export class Telling {
  constructor(readonly reader: Reader) {}

  /** Fills a phrase. `done` chooses between its accepted and its rejected form. */
  say(key: Phrase, values?: Values, done = true): string {
    const { language } = this.reader;
    const template = phrases.in(language)(key)
      .replace(/\[([^|\]]*)\|([^\]]*)\]/g, done ? '$1' : '$2');
    return fill(template, values, language);
  }

  /** A company, site or EVSE; one without a name by its id. */
  name(id: string): string {
    return visible(this.reader.names.get(id) ?? id);
  }

  /** "A, B and C". */
  all(parts: string[]): string {
    return new Intl.ListFormat(this.reader.language).format(parts);
  }

  trip(id: string): string {
    return this.say('trip', { trip: startOf(id) });
  }

  /** A leg, or the leg of a session: trip/number or trip/number/attempt. */
  stop(id: string): string {
    const [trip = '', number = ''] = id.split('/');
    return this.say('stop', { number: visible(number), trip: startOf(trip) });
  }

  /** A CDR or penalty. A session's id does not show whether the session has a trip. */
  charge(id: string): string {
    const [start = '', ...numbers] = id.split('/');
    return numbers.length < 2
      ? this.stop(id)
      : this.say('session', { session: [startOf(start), ...numbers.map(visible)].join('/') });
  }

  time(iso: string): string {
    return visible(time(iso, 'minute', this.reader.language, this.reader.zone));
  }

  money(value: { amount: number; currency: string }): string {
    return visible(money(value, this.reader.language));
  }

  energy(wh: number): string {
    return energy(wh, this.reader.language);
  }

  /** Rewrites the times and IDs in one of the node's messages for this reader. */
  message(text: string): string {
    const { language, zone } = this.reader;
    // The pages call a leg a stop.
    return visible(text).replace(/\bLeg\b/g, 'Stop').replace(/\bleg(s?)\b/g, 'stop$1').replace(rawValue, (id, from?: string, until?: string, hash?: string) => {
      if (from !== undefined) {
        return until === undefined ? time(from, 'full', language, zone) : span(from, until, language, zone);
      }
      return hash === undefined ? this.name(id) : startOf(hash);
    });
  }

  /** Why, for a code of the ledger; one that came later, or a sentence, is said as it came. */
  why(reason: string): string {
    if (!/^[A-Z_]+$/.test(reason)) {
      return this.message(reason);
    }
    const key = `why.${reason}`;
    return phrases.has(key) ? this.say(key) : reason.toLowerCase().replaceAll('_', ' ');
  }
}
