<script lang="ts">
  import { visible } from '../../../shared/format';
  import { stateName } from '../i18n/translate';
  import { language } from '../world';

  interface Props {
    state: string;
    text?: string | undefined;
  }
  const { state, text }: Props = $props();

  const good = [
    'ACCEPTED',
    'CONFIRMED',
    'FULFILLED',
    'COMPLETED',
    'FINAL',
    'PAID',
    'SETTLED',
    'AVAILABLE',
  ];
  const poor = [
    'REFUSED',
    'EXPIRED',
    'BROKEN',
    'NO_SHOW',
    'CANCELED',
    'OVERDUE',
    'CONTESTED',
    'RETURNED',
    'WRITTEN_OFF',
    'DISPUTED',
    'OUTOFORDER',
    'OUT_OF_ORDER',
    'INOPERATIVE',
    'GUILTY',
  ];
  const waiting = [
    'HELD',
    'PENDING',
    'OPEN',
    'INSTRUCTED',
    'REPORTED',
    'ACTIVE',
    'CHARGING',
    'WAITING',
    'AWAITS_OWNER',
    'AWAITS_VOTES',
  ];
  const tone = $derived(
    good.includes(state)
      ? 'good'
      : poor.includes(state)
        ? 'poor'
        : waiting.includes(state)
          ? 'wait'
          : 'calm',
  );
</script>

{#if state !== ''}
  <span class="badge {tone}" title={text === undefined ? visible(state) : undefined}
    >{#if tone === 'poor'}<span class="cross" aria-hidden="true">✕</span>{/if}{text ??
      stateName($language, state)}</span
  >
{/if}

<style>
  .badge {
    display: inline-block;
    padding: 0 0.5em;
    border-radius: 4px;
    font-size: 0.86em;
    line-height: 1.55;
    white-space: nowrap;
  }

  .cross {
    margin-right: 0.35em;
  }

  .good {
    background: var(--accent-wash);
    color: var(--accent);
  }

  .poor {
    background: var(--bad-wash);
    color: var(--bad);
    font-weight: 600;
  }

  .wait {
    background: var(--wait-wash);
    color: var(--wait);
  }

  .calm {
    background: var(--calm-wash);
    color: var(--calm);
  }
</style>
