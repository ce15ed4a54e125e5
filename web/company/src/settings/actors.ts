import { derived } from 'svelte/store';
import { t } from './settings.texts';

/** Names the actor of a change, such as "staff:ana" or "control.token". */
export const actorName = derived(t, ($t) => (actor: string): string => {
  const [kind, name = ''] = actor.split(':');
  if (kind === 'link' || kind === 'token') {
    return $t(`actor.${kind}`, { name });
  }
  return actor === 'control.token' ? $t('actor.command') : name || actor;
});
