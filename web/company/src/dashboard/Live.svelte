<script lang="ts">
  // The status of all charge points, and of the company in its network.
  import { integer } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import type { Facts } from '../answers';
  import type { Overview } from '../locations/api';
  import { statuses } from '../locations/status';
  import { statusText } from '../locations/status.texts';
  import Swatch from '../locations/Swatch.svelte';
  import { t as common } from '../locations/texts';
  import { cash, language } from '../world';
  import { t } from './texts';

  const { facts, overview }: { facts: Facts; overview: Overview } = $props();

  const counts = $derived(statuses.flatMap(
    (status) => overview.statuses.filter((each) => each.status === status)));
  const self = $derived(facts.signIn.company);
  const balances = $derived((facts.accounts?.forecast ?? [])
    .filter((each) => each.company === self).map((each) => $cash(each.net, true)));
  const peers = $derived(facts.status.members.filter((each) => each !== self));
  const connected = $derived(peers.filter((each) => facts.status.reachable.includes(each)));
</script>

<section class="card stack" aria-label={$t('live')}>
  <div class="row spread">
    <h2>{$t('live')}</h2>
    <a class="small" href="#/chargers">{$t('all')}</a>
  </div>
  {#if counts.length === 0}
    <p class="soft">{$t('live.none')}</p>
  {:else}
    <div class="bar" aria-hidden="true">
      {#each counts as { status, count } (status)}<Swatch {status} grow={count} />{/each}
    </div>
    <div class="legend">
      {#each counts as { status, count } (status)}
        <a class="quiet" href={link(['chargers'], { status })}>
          <Swatch {status} />
          {$statusText(status)}
          <strong>{integer(count, $language)}</strong>
        </a>
      {/each}
    </div>
  {/if}
  <ul class="rows">
    <li class="row spread">
      <span class="soft">{$t('upcoming')}</span>
      <strong>{integer(overview.reservations, $language)}</strong>
    </li>
    <li class="row spread">
      <span class="soft">{$t('balance', { n: facts.accounts?.period ?? 1 })}</span>
      <strong>{balances.join(', ') || $t('balance.none')}</strong>
    </li>
    {#if peers.length > 0}
      <li class="row spread">
        <span class="soft">{$t('peers')}</span>
        <strong>{$common('ofAll', { n: connected.length, all: peers.length })}</strong>
      </li>
    {/if}
  </ul>
</section>

<style>
  section {
    align-content: start;
  }

  .bar {
    display: flex;
    gap: 2px;
    height: 0.9rem;
    overflow: hidden;
    border-radius: 5px;
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 1.3rem;
  }
</style>
