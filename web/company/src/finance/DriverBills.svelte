<script lang="ts">
  // What the company's drivers owe for a month, and the file for its billing system.
  import { resource } from '../../../shared/resource.svelte';
  import { address } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { sheetQuery } from '../parts/sheetForm';
  import { urlOf } from '../routes';
  import { cash, control } from '../world';
  import { t } from './bills.texts';
  import MonthFile from './MonthFile.svelte';
  import MonthSelect from './MonthSelect.svelte';

  const { changed }: { changed: () => void } = $props();

  const chosen = $derived($address.query.get('month') ?? undefined);
  const bills = resource((signal) => control.get('/driver-bills', signal, { month: chosen }));

  const fileOf = (month: string, draft: boolean, restored: boolean) =>
    urlOf('/driver-bills/file', { month, draft, restored, bom: true, ...$sheetQuery });

  async function close(month: string, restored: boolean) {
    await control.post('/driver-bills/closed', { month, restored });
    // The step now counts as done, so staff must have the file.
    Object.assign(document.createElement('a'), { href: fileOf(month, false, restored), download: '' }).click();
    bills.refresh();
    changed();
  }
</script>

<Loaded from={bills}>
  {#snippet children({ month, timeZone, ended, exported, totals, unpriced, mayRepeat, complete })}
    <div class="card stack">
      <div class="fields spread">
        <MonthSelect {month} {timeZone} />
        <MonthFile
          {month}
          hasEnded={ended}
          isClosed={exported}
          href={fileOf(month, !exported, mayRepeat)}
          label={$t('export')}
          meaning="close.bills"
          warning={mayRepeat ? $t('restored') : !complete && $t('journal.incomplete')}
          close={() => close(month, mayRepeat)}
        />
      </div>
      {#each totals as { lines, net, tax, total } (total.currency)}
        <p class="row spread">
          <span>{$t('lines', { n: lines, net: $cash(net), tax: $cash(tax) })}</span>
          <strong>{$cash(total)}</strong>
        </p>
      {:else}
        <p class="soft">{$t('none')}</p>
      {/each}
      {#if mayRepeat}<p class="note bad">{$t('restored')}</p>{/if}
      {#if !complete}<p class="note">{$t('journal.incomplete')}</p>{/if}
      {#if !exported}<p class="note">{$t(ended ? 'notClosed' : 'draft')}</p>{/if}
      {#if unpriced > 0}
        <p class="note"><a href="#/sessions?range=90&direction=drivers">{$t('unpriced', { n: unpriced })}</a></p>
      {/if}
    </div>
  {/snippet}
</Loaded>
