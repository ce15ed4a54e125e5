<script lang="ts">
  import type { Tone } from './types';

  const { text, tone = 'calm' }: { text: string; tone?: Tone } = $props();
</script>

<span class="badge {tone}">{text}</span>

<style>
  .badge {
    display: inline-block;
    padding: 0.05em 0.6em;
    border-radius: 1em;
    background: var(--calm-wash);
    color: var(--calm);
    font-size: 0.84rem;
    font-weight: 560;
    white-space: nowrap;
  }

  .good {
    background: var(--accent-wash);
    color: var(--accent);
  }

  .wait {
    background: var(--wait-wash);
    color: var(--wait);
  }

  .bad {
    background: var(--bad-wash);
    color: var(--bad);
  }
</style>
