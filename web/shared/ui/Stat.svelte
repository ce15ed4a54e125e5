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
</script>

<svelte:element this={href ? 'a' : 'div'} {href} class="card stat">
  <span class="soft small">{#if Glyph}<Glyph aria-hidden="true" />{/if} {label}</span>
  <strong>{value}</strong>
  {#if detail}<span class="soft small">{detail}</span>{/if}
</svelte:element>

<style>
  .stat,
  .stat:hover {
    display: grid;
    align-content: start;
    color: inherit;
    text-decoration: none;
  }

  a:hover {
    border-color: var(--accent);
  }

  strong {
    font-size: clamp(1.15rem, 4.5vw, 1.55rem);
    font-weight: 650;
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
  }
</style>
