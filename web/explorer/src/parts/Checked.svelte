<script lang="ts">
  // Whether a transaction is what the companies signed: quiet when it is, loud when it is not.
  import { Limits } from '../limits';
  import { check, differs, type Shown, type Verdict } from '../trust';
  import { t } from '../world';

  interface Props {
    transaction: Shown & { withheld?: unknown };
    /** Whether what else is shown of it says the same. */
    agrees?: boolean;
  }
  const { transaction, agrees = true }: Props = $props();

  let verdict = $state.raw<Verdict | null>(null);

  $effect(() => {
    const shown = transaction;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isOver = false;
    // What was found of another transaction says nothing of this one.
    verdict = null;
    if (shown.withheld) {
      return undefined;
    }
    const look = async () => {
      const found = await check(shown);
      if (isOver) {
        return;
      }
      verdict = found;
      if (found.state === 'waiting' || found.state === 'away') {
        const delayMs =
          found.state === 'away' ? Limits.proofRetryLongestMs : Limits.proofRetryMs;
        timer = setTimeout(() => void look(), delayMs);
      }
    };
    void look();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  });

  const isLie = $derived(
    verdict?.state === 'lie' || (verdict?.state === 'checked' && !agrees),
  );
  $effect(() => {
    if (isLie) {
      differs();
    }
  });
</script>

{#if isLie}
  <strong class="bad"><span aria-hidden="true">✕</span> {$t('trust.differs')}</strong>
{:else if verdict?.state === 'checked'}
  <span class="soft small"><span aria-hidden="true">✓</span> {$t('trust.checked')}</span>
{/if}
