<script lang="ts">
  // Stands in for an empty list, with the action that fills it.
  import type { Snippet } from 'svelte';
  import type { Icon } from './types';

  interface Props {
    title: string;
    text?: string;
    icon?: Icon;
    children?: Snippet;
  }
  const { title, text, icon: Glyph, children }: Props = $props();
</script>

<div class="card">
  {#if Glyph}<span class="icon soft"><Glyph aria-hidden="true" /></span>{/if}
  <p><strong>{title}</strong></p>
  {#if text}<p class="soft">{text}</p>{/if}
  {#if children}<div class="actions">{@render children()}</div>{/if}
</div>

<style>
  .card {
    display: grid;
    justify-items: center;
    gap: 0.4rem;
    padding: 2rem 1rem;
    text-align: center;
  }

  .icon {
    font-size: 1.7rem;
  }
</style>
