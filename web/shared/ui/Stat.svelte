<script lang="ts">
  // One headline figure. Put several into <div class="grid" style:--column="9.5rem">.
  import type { Icon } from './types';

  interface Props {
    label: string;
    value: string;
    detail?: string | undefined;
    icon?: Icon;
    href?: string;
  }
  const { label, value, detail, icon: Glyph, href }: Props = $props();
  const longest = $derived(Math.max(1, ...value.split(' ').map((word) => word.length)));
</script>

<svelte:element this={href ? 'a' : 'div'} {href} class="card stat">
  <span class="soft small">{#if Glyph}<Glyph aria-hidden="true" />{/if} {label}</span>
  <strong style:--longest={longest}>{value}</strong>
  {#if detail}<span class="soft small">{detail}</span>{/if}
</svelte:element>

<style>
  .stat,
  .stat:hover {
    container-type: inline-size;
    display: grid;
    align-content: start;
    color: inherit;
    text-decoration: none;
  }

  a:hover {
    border-color: var(--accent);
  }

  strong {
    /* A long amount gets smaller, because it is misread when it breaks between two digits. */
    font-size: min(clamp(1.15rem, 4.5vw, 1.55rem), 165cqi / var(--longest));
    font-weight: 650;
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
  }
</style>
