<script lang="ts">
  import CalendarSync from '@lucide/svelte/icons/calendar-sync';
  import Action from '../parts/Action.svelte';
  import { renewOffers } from './api';
  import { t } from './texts';

  const { changed }: { changed: () => void } = $props();

  let expired = $state(true);
  let remaining = $state(0);

  async function renew() {
    try {
      await renewOffers(expired, (n) => (remaining = n));
    } finally {
      remaining = 0;
      changed();
    }
  }
</script>

<Action
  label={$t('renew')}
  meaning={$t('renew.meaning')}
  needs="operate"
  icon={CalendarSync}
  act={renew}
>
  <label><input type="checkbox" bind:checked={expired} /> {$t('renew.expired')}</label>
  {#if remaining > 0}<p role="status">{$t('renew.remaining', { n: remaining })}</p>{/if}
</Action>
