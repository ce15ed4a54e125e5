<script lang="ts">
  import { address, go, link } from '../../../shared/router';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import Requests from './Requests.svelte';
  import ReviewList from './ReviewList.svelte';
  import SessionList from './SessionList.svelte';
  import SessionPage from './SessionPage.svelte';
  import { t } from './sessions.texts';

  const { facts }: { facts: Facts } = $props();

  const id = $derived($address.parts.slice(1).join('/'));
  const isReview = $derived($address.query.get('show') === 'review');
</script>

{#if id === ''}
  <PageHeader title={$t('title')} subtitle={$t('subtitle')} />
  {#if facts.accounts === null}
    <p class="card">{$t('noNetwork')}</p>
  {:else}
    {#if !isReview && facts.status.health.some((each) => each.code === 'session-held')}
      <p class="note row spread">
        {$t('review.some')}
        <a class="button" href={link(['sessions'], { show: 'review' })}>{$t('review.open')}</a>
      </p>
    {/if}
    <Requests />
    <div class="fields">
      <label class="field">
        <span>{$t('show')}</span>
        <select
          value={isReview ? 'review' : ''}
          onchange={(event) => go(link(['sessions'], { show: event.currentTarget.value }))}
        >
          <option value="">{$t('show.all')}</option>
          <option value="review">{$t('review.title')}</option>
        </select>
      </label>
    </div>
    {#if isReview}<ReviewList />{:else}<SessionList />{/if}
  {/if}
{:else}
  {#key id}<SessionPage {id} {facts} />{/key}
{/if}
