<script lang="ts">
  // The record that created the network, with each founder's signature.
  import { visible } from '../../../shared/format';
  import { readGenesis } from '../genesis';
  import { t } from '../i18n/genesis.texts';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import Company from '../parts/Company.svelte';
  import Hash from '../parts/Hash.svelte';
  import Result from '../parts/Result.svelte';
  import Rules from '../parts/Rules.svelte';
  import Time from '../parts/Time.svelte';
  import { api, live, t as main } from '../world';

  const loaded = load(() => keys.genesis, (signal) => api.genesis(readGenesis, signal));
</script>

<Result from={loaded}>
  {#snippet children({ draft, signatures })}
    <section class="card stack">
      <p>{$t('lead', { n: signatures.length })}</p>
      <dl class="facts">
        <dt>{$t('name')}</dt>
        <dd>{visible(draft.name)}</dd>
        <dt>{$t('created')}</dt>
        <dd><Time value={draft.time} /></dd>
        <dt>{$main('ledger.id')}</dt>
        <dd><Hash value={$live.network?.id ?? ''} what={$main('ledger.id')} whole /></dd>
      </dl>
      <p><a href="#/blocks/1">{$main('block.next')}</a></p>
    </section>
    <ul class="stack" aria-label={$t('founders')}>
      {#each draft.founders as { member }, i (member.company)}
        <li class="card">
          <h2><Company id={member.company} linked /></h2>
          <dl class="facts">
            <dt>{$t('signature')}</dt>
            <dd><Hash value={signatures[i] ?? ''} what={$t('signature')} whole /></dd>
            {#each ['identityKey', 'votingKey', 'tlsKeyHash'] as const as key (key)}
              <dt>{$main(`company.${key}`)}</dt>
              <dd><Hash value={member[key]} what={$main(`company.${key}`)} whole /></dd>
            {/each}
          </dl>
        </li>
      {/each}
    </ul>
    <details class="card">
      <summary>{$t('rules')}</summary>
      <Rules rules={draft.rules as object} />
    </details>
  {/snippet}
</Result>

<style>
  ul {
    list-style: none;
    margin: 0;
    padding: 0;
  }

  summary {
    cursor: pointer;
  }
</style>
