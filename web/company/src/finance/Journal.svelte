<script lang="ts">
  // A month's sales, purchases and payments, and the file for the bookkeeper.
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { sheetQuery } from '../parts/sheetForm';
  import { urlOf } from '../routes';
  import { cash, control } from '../world';
  import { t } from './bills.texts';
  import MonthFile from './MonthFile.svelte';
  import MonthSelect from './MonthSelect.svelte';
  import { monthAfter } from './steps';

  const accounts = ['drivers', 'partners', 'members', 'purchases', 'payments'] as const;
  const chosen = $derived($address.query.get('month') ?? undefined);
  // If last month had no lines, as for a new company, it opens on this one.
  const journal = resource(async (signal) => {
    const isChosen = chosen !== undefined;
    const last = await control.get('/journal', signal, { month: chosen });
    return isChosen || accounts.some((each) => last[each].length > 0)
      ? last
      : control.get('/journal', signal, { month: monthAfter(last.month) });
  });
</script>

<Loaded from={journal}>
  {#snippet children(sums)}
    <div class="card stack">
      <div class="fields spread">
        <MonthSelect month={sums.month} timeZone={sums.timeZone} />
        <MonthFile
          month={sums.month}
          hasEnded={sums.ended}
          isClosed={sums.closed === true}
          href={urlOf('/journal/file', {
            month: sums.month, draft: !sums.closed, bom: true, ...$sheetQuery,
          })}
          label={$t('journal.export')}
          meaning="close.journal"
          warning={!sums.complete && $t('journal.incomplete')}
          close={() => control.post('/journal/closed', { month: sums.month }).then(journal.refresh)}
        />
      </div>
      {#each accounts as account (account)}
        <p class="row spread">
          <span>{$t(`journal.${account}`)}</span>
          <strong>{sums[account].length > 0 ? sums[account].map((each) => $cash(each)).join(' + ') : '—'}</strong>
        </p>
      {/each}
      {#if !sums.closed}<p class="note">{$t(sums.ended ? 'notClosed' : 'draft')}</p>{/if}
      {#if !sums.complete}<p class="note">{$t('journal.incomplete')}</p>{/if}
    </div>
  {/snippet}
</Loaded>
