<script lang="ts">
  // What the company's drivers owe for a month, and the file for its billing system.
  import { resource } from '../../../shared/resource.svelte';
  import { address, setQuery } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { sheetQuery } from '../parts/sheetForm';
  import { urlOf } from '../routes';
  import { monthName } from '../sessions/history';
  import { cash, control, language } from '../world';
  import { t } from './bills.texts';
  import MonthFile from './MonthFile.svelte';
  import MonthSelect from './MonthSelect.svelte';
  import { monthAfter, monthsToBill } from './steps';

  const { changed }: { changed: () => void } = $props();

  const chosen = $derived($address.query.get('month') ?? undefined);
  // It opens on the oldest month to bill. If last month had no lines, it opens on this one.
  const bills = resource(async (signal) => {
    const isChosen = chosen !== undefined;
    const last = await control.get('/driver-bills', signal, { month: chosen });
    const isEmpty = last.totals.length === 0 && last.unpriced === 0;
    const month = monthsToBill(last)[0] ?? (isEmpty ? monthAfter(last.month) : last.month);
    return isChosen || month === last.month ? last : control.get('/driver-bills', signal, { month });
  });

  const fileOf = (month: string, draft: boolean, restored: boolean) =>
    urlOf('/driver-bills/file', { month, draft, restored, bom: true, ...$sheetQuery });

  async function close(month: string, restored: boolean) {
    await control.post('/driver-bills/closed', { month, restored });
    // The step now counts as done, so staff must have the file.
    Object.assign(document.createElement('a'), { href: fileOf(month, false, restored), download: '' }).click();
    setQuery({ month });
    bills.refresh();
    changed();
  }
</script>

<Loaded from={bills}>
  {#snippet children({ month, timeZone, ended, exported, totals, unpriced, mayRepeat, complete, openMonths })}
    {const others = $derived(openMonths?.filter((each) => each !== month) ?? [])}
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
      {#if others.length > 0}
        <p class="note row">
          {$t('otherMonths')}
          {#each others as each (each)}<a href="#/finance/drivers?month={each}">{monthName(each, $language)}</a>{/each}
        </p>
      {/if}
      {#if unpriced > 0}
        <p class="note"><a href="#/sessions?range=90&direction=drivers">{$t('unpriced', { n: unpriced })}</a></p>
      {/if}
    </div>
  {/snippet}
</Loaded>
