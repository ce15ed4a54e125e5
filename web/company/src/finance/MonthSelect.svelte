<script lang="ts">
  // Chooses one of the recent months, and keeps it in the address.
  import { setQuery } from '../../../shared/router';
  import { monthName, recentMonths } from '../sessions/history';
  import { language, ledgerMs } from '../world';
  import { t } from './bills.texts';

  const { month, timeZone }: { month: string; timeZone: string } = $props();
</script>

<label class="field">
  <span>{$t('month', { zone: timeZone })}</span>
  <select value={month} onchange={(event) => setQuery({ month: event.currentTarget.value })}>
    {#each new Set([...recentMonths($ledgerMs), month]) as each (each)}
      <option value={each}>{monthName(each, $language)}</option>
    {/each}
  </select>
</label>
