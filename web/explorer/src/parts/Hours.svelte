<script lang="ts">
  import { visible } from '../../../shared/format';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { hoursClaim } from '../stateClaims';
  import { weekOf } from '../station';
  import { api, during, language, t } from '../world';
  import Proven from './Proven.svelte';

  interface Props {
    site: string;
    zone: string | null;
  }
  const { site, zone }: Props = $props();

  const loaded = load(
    () => keys.siteRow(site),
    (signal) => api.siteRow(site, signal),
  );
  const hours = $derived(loaded.data?.hours ?? null);
  const week = $derived(hours === null ? null : weekOf(hours.week, $language));
  const exceptions = $derived([
    { name: $t('site.opened'), windows: hours?.opened ?? [] },
    { name: $t('site.shut'), windows: hours?.closed ?? [] },
  ]);
</script>

{#if loaded.data === null}
  <p class="soft">{$t(loaded.error === null ? 'loading' : 'site.noHours')}</p>
{:else}
  {#if week === null}
    <p>{$t('site.always')}</p>
  {:else}
    <dl class="facts days">
      {#each week as each (each.day)}
        <dt>{each.day}</dt>
        <dd>{each.hours.length === 0 ? $t('site.closed') : each.hours.join(', ')}</dd>
      {/each}
    </dl>
    {#if zone}<p class="soft small">{$t('site.hoursZone', { zone: visible(zone) })}</p>{/if}
  {/if}
  {#each exceptions as { name, windows } (name)}
    {#if windows.length > 0}
      <p>{name}: {windows.map(({ from, until }) => $during(from, until)).join('; ')}</p>
    {/if}
  {/each}
  <div class="proven">
    <Proven
      what={$t('proven.hours')}
      claim={hoursClaim(site)}
      shown={loaded.data}
      read={() => api.siteRow(site)}
      again={loaded.again}
    />
  </div>
{/if}

<style>
  /* Short on both sides, so that a phone has room for both. */
  .facts.days {
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0.2rem 1.2rem;
  }

  .facts.days dt {
    font-size: inherit;
  }

  .facts.days dd {
    margin: 0;
  }

  p,
  .proven {
    margin-top: 0.4rem;
  }
</style>
