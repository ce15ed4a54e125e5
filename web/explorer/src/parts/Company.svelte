<script lang="ts">
  import { link } from '../../../shared/router';
  import { live, nameOf } from '../world';

  const { id, linked = false }: { id: string; linked?: boolean } = $props();

  // Each member has its own shape and color next to its name.
  const place = $derived($live.network?.members.indexOf(id) ?? -1);
</script>

{#if id === ''}
  <span class="soft">—</span>
{:else}
  <span class="company"
    ><svg
      viewBox="0 0 10 10"
      width="9"
      height="9"
      aria-hidden="true"
      class="c{place < 0 ? 'x' : place % 6}"
    >
      {#if place % 3 === 1}<path d="M1 1h8v8H1z" />
      {:else if place % 3 === 2}<path d="M5 0l5 9H0z" />
      {:else}<circle cx="5" cy="5" r="4.5" />{/if}
    </svg>{#if linked}<a href={link(['companies', id])}>{$nameOf(id)}</a
      >{:else}{$nameOf(id)}{/if}</span
  >
{/if}

<style>
  svg {
    margin-right: 0.4em;
  }

  .cx {
    fill: var(--soft);
  }

  .c0 {
    fill: #1c8a6f;
  }

  .c1 {
    fill: #c2791b;
  }

  .c2 {
    fill: #5a74c9;
  }

  .c3 {
    fill: #b1508f;
  }

  .c4 {
    fill: #7d8a25;
  }

  .c5 {
    fill: #3f93ab;
  }
</style>
