<script lang="ts">
  // Each member has its own shape and color. Other content takes the color in place of the shape.
  import type { Snippet } from 'svelte';
  import { live } from '../world';

  const { id, children }: { id: string; children?: Snippet | undefined } = $props();

  const colors = 6;
  const place = $derived($live.network?.members.indexOf(id) ?? -1);
  const shape = $derived((place + Math.floor(place / colors)) % 3);
</script>

<span class="c{place < 0 ? 'x' : place % colors}">{#if children}{@render children()}{:else}<svg
  viewBox="0 0 10 10" width="9" height="9" fill="currentColor" aria-hidden="true"
>
  {#if shape === 1}<path d="M1 1h8v8H1z" />
  {:else if shape === 2}<path d="M5 0l5 9H0z" />
  {:else}<circle cx="5" cy="5" r="4.5" />{/if}
</svg>{/if}</span>

<style>
  .cx {
    color: var(--soft);
  }

  .c0 {
    color: #1c8a6f;
  }

  .c1 {
    color: #c2791b;
  }

  .c2 {
    color: #5a74c9;
  }

  .c3 {
    color: #b1508f;
  }

  .c4 {
    color: #7d8a25;
  }

  .c5 {
    color: #3f93ab;
  }
</style>
