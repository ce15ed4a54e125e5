<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Stat from '../../../shared/ui/Stat.svelte';
  import { tolerance } from '../i18n/translate';
  import { evidenceByCompany } from '../evidence';
  import { integer } from '../../../shared/format';
  import { evidenceList } from '../lists';
  import { loadList } from '../load.svelte';
  import ChainStrip from '../parts/ChainStrip.svelte';
  import CheckpointCard from '../parts/CheckpointCard.svelte';
  import Company from '../parts/Company.svelte';
  import LiveBlocks from '../parts/LiveBlocks.svelte';
  import Misconduct from '../parts/Misconduct.svelte';
  import Hash from '../parts/Hash.svelte';
  import { language, ledgerMs, live, t, wallMs, when } from '../world';

  const evidences = loadList(() => evidenceList);
  const against = $derived(evidenceByCompany(evidences.data ?? []));
  const network = $derived($live.network);
  const height = $derived($live.blocks[0]?.height ?? network?.height ?? 0);

  /** Seconds over which arrivals are counted: the last minute, or less while the page is young. */
  const watched = $derived(
    $live.watchingSinceMs === null
      ? 0
      : Math.min(60, Math.max(0, Math.floor(($wallMs - $live.watchingSinceMs) / 1000))),
  );
  const arrivals = $derived($live.arrivalsMs.filter((at) => at > $wallMs - 60_000).length);
  const rate = $derived(watched < 5 ? null : Math.round((arrivals * 60) / watched));
</script>

<PageHeader title={$t('ledger.title')} subtitle={$t('ledger.lead')} />
{#if network}
  <div class="grid" style:--column="9.5rem">
    <Stat label={$t('ledger.height')} value={integer(height, $language)} href="#/blocks" />
    <Stat
      label={$t('ledger.entries')}
      value={integer(network.treeSize, $language)}
      href="#/transactions"
    />
    <Stat
      label={$t('ledger.rate')}
      value={rate === null ? '—' : integer(rate, $language)}
      detail={$t(rate === null ? 'ledger.rateWaiting' : 'ledger.rateNote', { seconds: watched })}
    />
    <Stat
      label={$t('ledger.clock')}
      value={$when($ledgerMs, 'hour')}
      detail={network.clock.simulated
        ? $t('ledger.simulated', { factor: network.clock.factor })
        : $when($ledgerMs, 'day')}
    />
  </div>
  <section class="card stack" aria-labelledby="newest">
    <div class="row spread">
      <h2 id="newest">{$t('ledger.newest')}</h2>
      <a href="#/blocks">{$t('list.all')}</a>
    </div>
    {#if $live.blocks.length > 0}
      <LiveBlocks count={4} />
      <div class="row spread">
        <h3>{$t('ledger.chain')}</h3>
        <span class="soft small">
          {$t('ledger.chainNote', { n: Math.min(60, $live.blocks.length) })}
        </span>
      </div>
      <ChainStrip blocks={$live.blocks} />
    {:else}<p class="soft">{$t('list.empty.blocks')}</p>{/if}
  </section>
  <section class="card stack" aria-labelledby="security">
    <h2 id="security">{$t('ledger.security')}</h2>
    <p class={{ note: network.f === 0 }}>
      {tolerance($language, network)}
      {$t('ledger.fork', { n: network.liarsToFork })}
    </p>
    <dl class="facts">
      <dt>{$t('ledger.members')}</dt>
      <dd class="row">
        {#each network.members as id (id)}
          <span><Company {id} linked /> <Misconduct evidence={against.get(id)} /></span>
        {/each}
      </dd>
      <dt>{$t('ledger.quorum')}</dt>
      <dd>{network.q}</dd>
      <dt>{$t('ledger.servedBy')}</dt>
      <dd>
        {#if network.follower}{$t('ledger.follower')}
        {:else}<Company id={network.self ?? ''} />{/if}
      </dd>
      <dt>{$t('ledger.id')}</dt>
      <dd><Hash value={network.id} what={$t('ledger.id')} href="#/genesis" whole /></dd>
      <dt>{$t('ledger.protocol')}</dt>
      <dd>{network.protocolVersion}</dd>
    </dl>
  </section>
  <CheckpointCard />
{:else}
  <p class="soft" role="status">{$t('loading')}</p>
{/if}
