<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    subtitle?: string | undefined;
    back?: { href: string; label: string } | undefined;
    /** The page's main actions. */
    children?: Snippet;
  }
  const { title, subtitle, back, children }: Props = $props();
</script>

<div class="head">
  <div class="titles">
    {#if back}<a href={back.href}><ChevronLeft aria-hidden="true" />{back.label}</a>{/if}
    <h1 tabindex="-1">{title}</h1>
    {#if subtitle}<p class="soft">{subtitle}</p>{/if}
  </div>
  {#if children}<div class="actions">{@render children()}</div>{/if}
</div>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: 0.6rem 1rem;
  }

  .titles {
    display: grid;
    justify-items: start;
    gap: 0.2rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
