<script lang="ts">
  import { dishonest } from '../i18n/translate';
  import { guiltyOf } from '../evidence';
  import { integer, visible } from '../../../shared/format';
  import { evidenceList } from '../lists';
  import { loadList } from '../load.svelte';
  import BlockTable from '../parts/BlockTable.svelte';
  import ChainStrip from '../parts/ChainStrip.svelte';
  import CheckpointCard from '../parts/CheckpointCard.svelte';
  import Company from '../parts/Company.svelte';
  import Guilty from '../parts/Guilty.svelte';
  import Hash from '../parts/Hash.svelte';
  import { link } from '../route';
  import { language, ledgerMs, live, t, wallMs, when } from '../world';

  const evidences = loadList(() => evidenceList);
  const guilty = $derived(guiltyOf(evidences.data ?? []));
  const network = $derived($live.network);
  const newest = $derived($live.blocks.slice(0, 15));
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

<h1 tabindex="-1" class="hidden">{$t('nav.overview')}</h1>
<div class="stack">
  {#if network}
    <section class="card" aria-labelledby="network">
      <div class="row spread">
        <h2 id="network">{$t('overview.network')}</h2>
        {#if network.self}<span class="soft small"
            >{$t('overview.answering', { company: visible(network.self) })}</span
          >{/if}
      </div>
      <div class="head">
        <p class="title">{visible(network.name)}</p>
        <p class="soft small row">
          <span
            >{$t('overview.genesis')}
            <Hash value={network.id} what={$t('overview.genesis')} length={16} /></span
          >
          <span>{$t('overview.protocol')} {network.protocolVersion}</span>
        </p>
      </div>
      <dl class="figures">
        <div>
          <dt>{$t('overview.height')}</dt>
          <dd>{integer(height, $language)}</dd>
        </div>
        <div>
          <dt>{$t('overview.rate')}</dt>
          <dd>
            {rate === null ? '—' : integer(rate, $language)}
            <small>{$t('overview.perMinute')}</small>
          </dd>
          <dd class="note">
            {rate === null
              ? $t('overview.rateWaiting')
              : $t('overview.rateNote', { seconds: watched })}
          </dd>
        </div>
        <div>
          <dt>{$t('overview.clock')}</dt>
          <dd>{$when($ledgerMs, 'clock')}</dd>
          <dd class="note">
            {$when($ledgerMs, 'day')} ·
            {network.clock.simulated
              ? $t('overview.simulated', { factor: network.clock.factor })
              : $t('overview.wall')}
          </dd>
        </div>
        <div>
          <dt>{$t('overview.entries')}</dt>
          <dd>{integer(network.treeSize, $language)}</dd>
        </div>
      </dl>
      <div class="trust">
        <dl class="quorum">
          <div>
            <dt>{$t('overview.members')}</dt>
            <dd>{network.n}</dd>
          </div>
          <div>
            <dt>{$t('overview.quorum')}</dt>
            <dd>{network.q}</dd>
          </div>
          <div>
            <dt>{$t('overview.crashes')}</dt>
            <dd>{network.crashesSurvived}</dd>
          </div>
          <div class:fragile={network.f === 0}>
            <dt>{$t('overview.f')}</dt>
            <dd>{network.f}</dd>
          </div>
          <div class:fragile={network.liarsToFork <= 1}>
            <dt>{$t('overview.dishonestToFork')}</dt>
            <dd>{network.liarsToFork}</dd>
          </div>
        </dl>
        <p class="soft small">
          {$t('tolerance.fork', { dishonest: dishonest($language, network.liarsToFork) })}
        </p>
        <p class="row members">
          {#each network.members as member (member)}
            <span><Company id={member} /> <Guilty evidence={guilty.get(member)} /></span>
          {/each}
        </p>
      </div>
    </section>
  {:else if $live.connection.state === 'connecting'}
    <p class="soft" role="status">{$t('loading')}</p>
  {:else}
    <div class="card row spread" role="alert">
      <strong>{$t('problem.unreachable')}</strong>
      <button type="button" class="button" onclick={() => live.retryNow()}
        >{$t('connection.retry')}</button
      >
    </div>
  {/if}

  {#if network}
    {#if $live.blocks.length > 0}<section class="card" aria-labelledby="chain">
        <div class="row spread">
          <h2 id="chain">{$t('overview.chain')}</h2>
          <span class="soft small"
            >{$t('overview.chainNote', { n: Math.min(60, $live.blocks.length) })}</span
          >
        </div>
        <ChainStrip blocks={$live.blocks} />
      </section>{/if}
    <section class="card" aria-labelledby="newest">
      <div class="row spread">
        <h2 id="newest">{$t('overview.newest')}</h2>
        <a class="small" href={link(['blocks'])}>{$t('overview.all')}</a>
      </div>
      {#if newest.length > 0}<BlockTable
          blocks={newest}
          form="clock"
          caption={$t('overview.newest')}
        />
      {:else}<p class="soft">{$t('list.empty.blocks')}</p>{/if}
    </section>
    <CheckpointCard />
  {/if}
</div>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0.2rem 1.5rem;
    margin: 0.15rem 0 0.9rem;
  }

  .title {
    font-size: 1.5rem;
    font-weight: 650;
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
  }

  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
    gap: 0.9rem 1.6rem;
    margin: 0;
    padding-bottom: 1rem;
  }

  dt {
    font-size: 0.8rem;
    color: var(--soft);
  }

  dd {
    margin: 0;
  }

  .figures dd:first-of-type {
    font-size: 1.55rem;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }

  .figures small {
    font-size: 0.86rem;
    letter-spacing: 0;
    color: var(--soft);
  }

  .note {
    font-size: 0.8rem;
    color: var(--soft);
  }

  .trust {
    border-top: 1px solid var(--line);
    padding-top: 0.9rem;
    display: grid;
    gap: 0.5rem;
  }

  .quorum {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 1.8rem;
    margin: 0;
  }

  .quorum div {
    display: flex;
    flex-direction: row-reverse;
    align-items: baseline;
    gap: 0.4rem;
  }

  .quorum dd {
    font-size: 1.15rem;
    font-weight: 600;
  }

  .fragile dd,
  .fragile dt {
    color: var(--wait);
  }

  @media (max-width: 560px) {
    .figures {
      grid-template-columns: 1fr 1fr;
      gap: 0.8rem 1rem;
    }

    .quorum {
      display: grid;
      gap: 0.1rem;
    }

    .quorum div {
      justify-content: flex-end;
    }
  }
</style>
