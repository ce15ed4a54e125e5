<script lang="ts">
  import { link } from '../../../shared/router';
  import { nameOf } from '../world';
  import CompanyMark from './CompanyMark.svelte';

  const { id, linked = false }: { id: string; linked?: boolean } = $props();
</script>

{#if id === ''}
  <span class="soft">—</span>
{:else}
  <span class="company"
    ><CompanyMark {id} />{#if linked}<a href={link(['companies', id])}>{$nameOf(id)}</a
      >{:else}{$nameOf(id)}{/if}</span
  >
{/if}

<style>
  .company :global(svg) {
    margin-right: 0.4em;
  }
</style>
