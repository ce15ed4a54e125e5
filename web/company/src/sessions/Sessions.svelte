<script lang="ts">
  import { address } from '../../../shared/router';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import Requests from './Requests.svelte';
  import ReviewList from './ReviewList.svelte';
  import SessionList from './SessionList.svelte';
  import SessionPage from './SessionPage.svelte';
  import { t } from './sessions.texts';

  const { facts }: { facts: Facts } = $props();

  const id = $derived($address.parts.slice(1).join('/'));
</script>

{#if id === ''}
  <PageHeader title={$t('title')} subtitle={$t('subtitle')} />
  {#if facts.accounts === null}
    <p class="card">{$t('noNetwork')}</p>
  {:else}
    <ReviewList />
    <Requests />
    <SessionList />
  {/if}
{:else}
  {#key id}<SessionPage {id} {facts} />{/key}
{/if}
