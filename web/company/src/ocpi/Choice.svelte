<script lang="ts">
  // A checkbox or radio button with its label and a hint.
  import type { Snippet } from 'svelte';

  const { text, hint, children }: { text: string; hint: string; children: Snippet } = $props();
</script>

<label>
  {@render children()}
  <span>{text}<small class="soft">{hint}</small></span>
</label>

<style>
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: 0.5rem;
  }

  small {
    display: block;
  }
</style>
