<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { integer, visible } from '../../../shared/format';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import BlockLog from '../parts/BlockLog.svelte';
  import Company from '../parts/Company.svelte';
  import Hash from '../parts/Hash.svelte';
  import JsonTree from '../parts/JsonTree.svelte';
  import Result from '../parts/Result.svelte';
  import Time from '../parts/Time.svelte';
  import { link } from '../../../shared/router';
  import { api, language, live, t } from '../world';

  interface Props {
    height: string;
  }
  const { height }: Props = $props();

  const loaded = load(
    () => keys.block(height),
    (signal) => api.block(height, signal),
  );
  const tip = $derived($live.blocks[0]?.height ?? 0);
  const before = (block: number) => link(block > 1 ? ['blocks', block - 1] : ['genesis']);
</script>

<div class="stack">
  <PageHeader
    title={$t('block.title', {
      height: /^\d+$/.test(height) ? integer(Number(height), $language) : visible(height),
    })}
  >
    {#if loaded.data}
      <a class="button" href={before(loaded.data.height)}>
        {$t(loaded.data.height > 1 ? 'block.previous' : 'block.genesis')}
      </a>
    {/if}
    {#if loaded.data && loaded.data.height < tip}
      <a class="button" href={link(['blocks', loaded.data.height + 1])}>{$t('block.next')}</a>
    {/if}
  </PageHeader>
  <Result from={loaded}>
    {#snippet children(block)}
      <section class="card">
        <dl class="facts">
          <dt>{$t('block.time')}</dt>
          <dd><Time value={block.time} /></dd>
          <dt>{$t('block.proposer')}</dt>
          <dd><Company id={block.proposer} /></dd>
          <dt>{$t('block.transactions')}</dt>
          <dd>
            {integer(block.transactions, $language)}
            {#if block.refused > 0}<span class="bad"
                >· {$t('block.refused')} {integer(block.refused, $language)}</span
              >{/if}
          </dd>
        </dl>
      </section>

      <section class="card" aria-labelledby="log">
        <h2 id="log">{$t('block.log')}</h2>
        <BlockLog log={block.log} proposer={block.proposer} />
      </section>

      <section class="card" aria-labelledby="certificate">
        <h2 id="certificate">{$t('block.certificate')}</h2>
        <p class="row signers">
          {#each block.signers as signer (signer)}<Company id={signer} />{/each}
        </p>
        {#if block.recovery}
          <p class={{ bad: block.recovery !== 'RESUME' }}>
            {$t(block.recovery === 'RESUME' ? 'recovery.resumeBlock' : 'recovery.breakBlock')}
          </p>
        {:else}
          <p class="soft small">
            <!-- Today's quorum says nothing about a block from before a change of members. -->
            {$t('block.certificateNote', { signed: block.signers.length })}
            {block.ballot === 0
              ? $t('block.ballotNote')
              : $t('block.ballotLater', { n: block.ballot })}
            {$t('block.ownCertificate')}
          </p>
        {/if}
      </section>

      <section class="card" aria-labelledby="written">
        <h2 id="written">{$t('transaction.written')}</h2>
        <dl class="facts">
          <dt>{$t('block.digest')}</dt>
          <dd><Hash value={block.digest} what={$t('block.digest')} whole /></dd>
          <dt>{$t('block.previous')}</dt>
          <dd>
            <Hash
              value={block.previous}
              what={$t('block.previous')}
              whole
              href={before(block.height)}
            />
          </dd>
          <dt>{$t('block.stateRoot')}</dt>
          <dd><Hash value={block.stateRoot} what={$t('block.stateRoot')} whole /></dd>
          <dt>{$t('block.transactionRoot')}</dt>
          <dd><Hash value={block.transactionRoot} what={$t('block.transactionRoot')} whole /></dd>
        </dl>
        {#if block.seal !== null}
          <details>
            <summary>{$t('block.seal')}</summary>
            <JsonTree value={block.seal} />
          </details>
        {/if}
      </section>
    {/snippet}
  </Result>
</div>

<style>
  details {
    margin-top: 0.8rem;
  }

  summary {
    cursor: pointer;
  }

  .signers {
    margin: 0.45rem 0 0.2rem;
  }
</style>
