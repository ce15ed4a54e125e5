<script lang="ts">
  import { isRefused, reasonOf } from '../api';
  import { integer, visible } from '../../../shared/format';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Checked from '../parts/Checked.svelte';
  import Company from '../parts/Company.svelte';
  import EntryBytes from '../parts/EntryBytes.svelte';
  import Hash from '../parts/Hash.svelte';
  import JsonTree from '../parts/JsonTree.svelte';
  import OutcomeBadge from '../parts/OutcomeBadge.svelte';
  import ReceiptCard from '../parts/ReceiptCard.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import Withheld from '../parts/Withheld.svelte';
  import { link } from '../../../shared/router';
  import { sentenceOf } from '../sentences/sentence';
  import { Telling } from '../sentences/telling';
  import { tripsOf } from '../tripsOf';
  import { prepare } from '../trust';
  import { api, language, reader, t } from '../world';

  interface Props {
    id: string;
  }
  const { id }: Props = $props();

  const loaded = load(
    () => keys.transaction(id),
    (signal) => api.transaction(id, signal).then(prepare),
  );

  const terms = import('../parts/Terms.svelte').then((script) => script.default, () => null);

  /** The bill that a body speaks of; a dispute may be about a penalty instead, which has none. */
  function billOf(
    { body, effects }: { body: unknown; effects: readonly { kind: string; body: unknown }[] },
  ): string | null {
    const issued = effects.find(({ kind }) => kind === 'CdrIssued')?.body as
      { cdr?: unknown } | undefined;
    const session = ((issued?.cdr ?? body) as { session?: unknown } | null)?.session;
    return typeof session === 'string' && session.split('/').length === 3 ? session : null;
  }
</script>

<div class="stack">
  <h1 tabindex="-1" class={{ sentence: loaded.data !== null }}>
    {loaded.data ? sentenceOf(loaded.data, $reader) : $t('transaction.title')}
  </h1>
  <Result from={loaded}>
    {#snippet children(transaction)}
      {const refused = $derived(isRefused(transaction))}
      {const trips = $derived(tripsOf(transaction))}
      {const bill = $derived(refused ? null : billOf(transaction))}
      <section class={['card', { refused }]}>
        <dl class="facts">
          <dt>{$t('transaction.outcome')}</dt>
          <dd>
            <OutcomeBadge outcome={transaction.outcome} />
            <Checked {transaction} />
            {#if refused}<span class="small soft">{$t('transaction.refusedNote')}</span>{/if}
          </dd>
          {#if transaction.outcome.reason !== null}
            <dt>{$t('transaction.reason')}</dt>
            <dd>{new Telling($reader).message(reasonOf(transaction.outcome, $language) ?? '')}</dd>
          {/if}
          <dt>{$t('transaction.company')}</dt>
          <dd><Company id={transaction.company} linked /></dd>
          <dt>{$t('transaction.time')}</dt>
          <dd>
            <Time value={transaction.time} />
            <span class="soft">·</span>
            <a href={link(['blocks', transaction.height])}
              >{$t('block.title', { height: integer(transaction.height, $language) })}</a
            >
          </dd>
          {#each trips as trip (trip)}
            <dt>{$t('trip.title')}</dt>
            <dd>
              {#if trips.length === 1}<a href={link(['trips', trip])}>{$t('transaction.trip')}</a>
              {:else}<Hash value={trip} what={$t('trip.title')} href={link(['trips', trip])} />{/if}
            </dd>
          {/each}
          {#if bill}<dt>{$t('bill.title')}</dt>
            <dd><a href={link(['bills', bill])}>{$t('transaction.bill')}</a></dd>{/if}
        </dl>
      </section>
      {#if transaction.withheld}<Withheld amounts={transaction.withheld.amounts} />
      {:else}<ReceiptCard id={transaction.id} />{/if}
      <section class="card" aria-labelledby="written">
        <h2 id="written">{$t('transaction.written')}</h2>
        <dl class="facts">
          <dt>{$t('transaction.kind')}</dt>
          <dd class="mono">{visible(transaction.kind)}</dd>
          {#if refused}<dt>{$t('transaction.code')}</dt>
            <dd class="mono">{visible(transaction.outcome.code)}</dd>{/if}
          <dt>{$t('transaction.id')}</dt>
          <dd><Hash value={transaction.id} what={$t('transaction.id')} whole /></dd>
          <dt>{$t('transaction.index')}</dt>
          <dd>{integer(transaction.index, $language)}</dd>
          {#if transaction.validUntil}<dt>{$t('transaction.validUntil')}</dt>
            <dd><Time value={transaction.validUntil} /></dd>{/if}
          {#if transaction.lane !== null && transaction.number !== null}
            <dt>{$t('transaction.lane')}</dt>
            <dd>{transaction.lane} · {integer(transaction.number, $language)}</dd>
          {/if}
        </dl>
        {#if !transaction.withheld}<EntryBytes index={transaction.index} />{/if}
      </section>
      {#if !transaction.withheld}
        <section class="card" aria-labelledby="body">
          <h2 id="body">{$t('transaction.body')}</h2>
          <JsonTree value={transaction.body} />
        </section>
        <section class="card" aria-labelledby="effects">
          <h2 id="effects">{$t('transaction.effects')}</h2>
          {#each transaction.effects as effect, i (i)}
            <div class="effect">
              <h3>{visible(effect.kind)}</h3>
              <JsonTree value={effect.body} />
            </div>
          {:else}
            <p class="soft">{$t('transaction.noEffects')}</p>
          {/each}
        </section>
      {/if}
      <!-- The glossary is optional, so a failed script is ignored. -->
      {#await terms then Terms}
        {#if Terms}<Terms {transaction} />{/if}
      {/await}
    {/snippet}
  </Result>
</div>

<style>
  .sentence {
    max-width: 48rem;
    font-size: 1.3rem;
    overflow-wrap: anywhere;
  }

  .refused {
    border-left: 3px solid var(--bad);
  }

  h3 {
    font-size: 0.95rem;
    margin-bottom: 0.15rem;
  }

  .effect + .effect {
    margin-top: 0.8rem;
    padding-top: 0.7rem;
    border-top: 1px solid var(--faint);
  }
</style>
