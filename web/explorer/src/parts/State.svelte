<script lang="ts">
  // A state of the ledger as a badge.
  import Badge from '../../../shared/ui/Badge.svelte';
  import type { Tone } from '../../../shared/ui/types';
  import { stateName } from '../i18n/translate';
  import { language } from '../world';

  const { state, text }: { state: string; text?: string | undefined } = $props();

  const tones: [Tone, string[]][] = [
    ['good', [
      'ACCEPTED', 'AVAILABLE', 'COMPLETED', 'CONFIRMED', 'FINAL', 'FULFILLED', 'PAID',
    ]],
    ['bad', [
      'BROKEN', 'CONTESTED', 'DISPUTED', 'EXPIRED', 'NO_SHOW', 'OUTOFORDER',
      'OVERDUE', 'REFUSED', 'RETURNED', 'UNUSED', 'WRITTEN_OFF',
    ]],
    ['wait', [
      'ACTIVE', 'AWAITS_OWNER', 'AWAITS_VOTES', 'CHARGING', 'CLOSED', 'HELD', 'INSTRUCTED', 'OPEN',
      'PENDING', 'REPORTED', 'WAITING',
    ]],
  ];
  const tone = $derived(tones.find(([, states]) => states.includes(state))?.[0] ?? 'calm');
</script>

{#if state !== ''}<Badge {tone} text={text ?? stateName($language, state)} />{/if}
