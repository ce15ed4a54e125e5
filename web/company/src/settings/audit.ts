import { derived } from 'svelte/store';
import { visible } from '../../../shared/format';
import { labelsOf } from '../parts/labels';
import { actorName } from './actors';
import { t } from './audit.texts';
import { label as settingsLabel } from './settings.texts';

/** Words an entry of the audit log. The node stores its subject in English. */
export const describe = derived(
  [t, labelsOf(t), settingsLabel, actorName],
  ([$t, $label, $settingsLabel, $actorName]) => {
    const patterns: [RegExp, (first: string, second: string) => string][] = [
      [/^(.+) \(reset\)$/, (name) => $t('subject.reset', { name: word(name) })],
      [/^(\S+) as ([a-z, ]+)$/, (name, roles) => `${$actorName(name)}: ${
        roles.split(', ').map((role) => $settingsLabel(`role.${role}`)).join(', ')}`],
      [/^([\d,]+) (record|driver|station)s?$/,
        (n, kind) => $label(`subject.${kind}s`, { n: Number(n.replaceAll(',', '')) })],
      [/^(period|session|block|card|fault report) (\S+)$/,
        (kind, id) => $label(`subject.${kind}`, { id })],
      [/^(car|station)\/(\S+)$/, (kind, id) => $label(`subject.${kind}`, { id })],
      [/^(.+) connector (\d+)$/, (name, id) => $t('subject.connector', { name, id })],
      [/^(\S+): bank account unchanged$/, (name) => $t('subject.accountUnchanged', { name })],
    ];

    function word(subject: string): string {
      for (const [pattern, wording] of patterns) {
        const [all, first = '', second = ''] = pattern.exec(subject) ?? [];
        if (all !== undefined) {
          return wording(first, second);
        }
      }
      return subject;
    }

    return (action: string, subject: string | null): { title: string; detail: string } => {
      const text = visible((subject ?? '').replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/, '$1'));
      const [kind = '', id = ''] = text.split(' ');
      return action === 'submitTransaction' && t.has(`kind.${kind}`)
        ? { title: $label(`kind.${kind}`), detail: id }
        : { title: $label(`action.${action}`), detail: word(text) };
    };
  },
);
