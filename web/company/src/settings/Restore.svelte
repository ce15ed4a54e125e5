<script lang="ts">
  // The report after a restore: what came back, what is held and what to compare.
  import { integer, visible } from '../../../shared/format';
  import type { Resource } from '../../../shared/resource.svelte';
  import type { KeyOf } from '../../../shared/texts';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Action from '../parts/Action.svelte';
  import type { Body, Result } from '../routes';
  import { control, language, when } from '../world';
  import { t } from './restore.texts';

  type Report = Result<'/restore', 'get'>;
  type Text = KeyOf<typeof t>;

  const { report }: { report: Resource<Report> } = $props();

  const namesMax = 20;
  const nothing = { stations: false, cars: false, cards: false, compared: false };
  const ofKind = (devices: string[], kind: string) =>
    devices.filter((each) => each.startsWith(`${kind}/`)).map((each) => each.slice(kind.length + 1));

  const whySuspended = $derived(({ dataAt, restoredAt, lostFiles }: Report) => {
    const cause = lostFiles?.length ? $t('why.files', { files: lostFiles.join(', ') })
      : dataAt === null || dataAt === restoredAt ? $t('why.unknown')
      : $t('why.old', { time: $when(dataAt, 'full') });
    return `${cause} ${$t('why')}`;
  });

  async function confirm(chosen: Partial<Body<'/restore/confirmed'>>) {
    await control.post('/restore/confirmed', { ...nothing, ...chosen });
    report.refresh();
  }
</script>

{#snippet about(text: Text, n: number, names: string[])}
  <div>
    <p>{$t(text, { n })}</p>
    {#if names.length > 0}
      <p class="soft small names">
        {names.slice(0, namesMax).map(visible).join(', ')}
        {#if names.length > namesMax}(+{integer(names.length - namesMax, $language)}){/if}
      </p>
    {/if}
  </div>
{/snippet}

{#snippet linked(text: Text, n: number, href: string, label: Text, names: string[] = [])}
  {#if n > 0}
    <li class="actions spread">
      {@render about(text, n, names)}
      <a class="button" {href}>{$t(label)}</a>
    </li>
  {/if}
{/snippet}

{#snippet suspended(kind: 'stations' | 'cars' | 'cards', n: number, names: string[])}
  {#if n > 0}
    <li class="actions spread">
      {@render about(kind, n, names)}
      <Action
        label={$t(`confirm.${kind}`)}
        meaning={$t('confirm.means')}
        needs="operate"
        act={() => confirm({ [kind]: true })}
      />
    </li>
  {/if}
{/snippet}

<Loaded from={report}>
  {#snippet children(found)}
    {const { lostTrips, lostSessions, devices, staff, recoveredSales = 0, heldSessions = 0 } = $derived(
      found,
    )}
    {const gaps = $derived(found.gaps ?? [])}
    {const partners = $derived(found.partners ?? [])}
    {const stations = $derived(ofKind(devices, 'station'))}
    {const cars = $derived(ofKind(devices, 'car'))}
    {const open = $derived(gaps.filter((each) => !each.isCompared))}
    {#each open.length > 0 ? open : gaps.slice(-1) as { from, until, isBrief } (until)}
      {const times = $derived({ from: $when(from ?? until, 'full'), until: $when(until, 'full') })}
      {const known = $derived(isBrief ? 'gap.brief' : 'gap')}
      <p class="note">{$t(from === null ? 'gap.unknown' : known, times)}</p>
    {:else}
      <p class="note good">{$t('never')}</p>
    {/each}
    {#if gaps.length > 0}
      <section class="card" aria-labelledby="back">
        <h2 id="back">{$t('back')}</h2>
        <ul class="rows">
          <li>{$t(found.isPaused ? 'ledger.copy' : found.isCaughtUp ? 'ledger' : 'catchingUp')}</li>
          {@render linked('sales', recoveredSales, '#/sessions', 'toSessions')}
          {@render linked('trips', lostTrips.length, '#/search', 'toSearch', lostTrips)}
          {@render linked('purchases', lostSessions.length, '#/search', 'toSearch', lostSessions)}
        </ul>
      </section>
      <section class="card" aria-labelledby="held">
        <h2 id="held">{$t('held')}</h2>
        <ul class="rows">
          {@render linked('paused', Number(found.isPaused ?? false), '#/settings/health', 'toHealth')}
          {#if devices.length > 0 || staff.length > 0 || found.areCardsSuspended}
            <li>{whySuspended(found)}</li>
          {/if}
          {@render suspended('stations', stations.length, stations)}
          {@render suspended('cars', cars.length, cars)}
          {@render suspended('cards', Number(found.areCardsSuspended), [])}
          {#if staff.length > 0}<li>{@render about('staff', staff.length, staff)}</li>{/if}
          {@render linked('sessions', heldSessions, '#/sessions?show=review', 'toReview')}
          {@render linked('payments', 1, '#/finance/pay', 'toPayments')}
          {@render linked('invoices', 1, '#/finance/invoices', 'toInvoices')}
        </ul>
      </section>
    {/if}
    {#if open.length > 0}
      <section class="card" aria-labelledby="compare">
        <h2 id="compare">{$t('compare')}</h2>
        <ul class="rows">
          {@render linked('records', 1, '#/sessions', 'toSessions')}
          {@render linked('changes', Number(open.some((each) => !each.isBrief)), '#/locations', 'toLocations')}
          {@render linked('partners', partners.length, '#/finance/partners', 'toPartners', partners)}
          <li class="actions spread">
            {@render about('finish', 1, [])}
            <Action
              label={$t('compared')}
              meaning={$t('compared.means')}
              needs="operate"
              primary
              act={() => confirm({ compared: true })}
            />
          </li>
        </ul>
      </section>
    {/if}
  {/snippet}
</Loaded>

<style>
  li > div {
    flex: 1 1 18rem;
  }

  .names {
    overflow-wrap: anywhere;
  }
</style>
