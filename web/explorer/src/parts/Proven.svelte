<script lang="ts" generics="T">
  // Whether what is shown of a thing is what the state has. It always says how far it came, so that
  // nothing passes for checked because a proof was withheld.
  import { untrack } from 'svelte';
  import { integer } from '../../../shared/format';
  import { ApiError } from '../api';
  import type { Claim, Finding } from '../claims';
  import { Limits } from '../limits';
  import { prove } from '../trust';
  import { language, t } from '../world';

  interface Props {
    /** Which of the things on the page the claim is about. */
    what: string;
    claim: Claim<T>;
    shown: T;
    /** Asks the node for the same again. */
    read: () => Promise<T>;
    /** Makes the view read anew. */
    again: () => void;
    /** Told of each finding; null while there is none. */
    found?: (finding: Finding | null) => void;
    /** Says nothing but a lie: where the claim is that there is nothing to show. */
    quiet?: boolean;
  }
  const { what, claim, shown, read, again, found, quiet = false }: Props = $props();

  let finding = $state.raw<Finding | null>(null);
  const tell = (now: Finding | null) => {
    finding = now;
    found?.(now);
  };

  // What is read again and says the same is not proven again.
  const said = $derived(JSON.stringify(claim.said(shown)));
  $effect(() => {
    const asked = said;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isOver = false;
    // After a navigation, `read` would load the new address, and compare it with the old claim.
    const readSame = () =>
      (isOver ? Promise.reject(new ApiError('unreachable', 'The view has changed.')) : read());
    const look = async () => {
      const now = await prove(claim, shown, readSame);
      if (isOver || asked !== said) {
        return;
      }
      tell(now);
      if (now.state === 'moved') {
        again();
      }
      if (now.state === 'moved' || now.state === 'away') {
        const delayMs = now.state === 'away' ? Limits.proofRetryLongestMs : Limits.refreshEveryMs;
        timer = setTimeout(() => void look(), delayMs);
      }
    };
    untrack(() => {
      tell(null);
      void look();
    });
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  });

  const unchecked = {
    moved: 'proven.checking', gone: 'proven.gone', away: 'proven.away', unknown: 'proven.unknown',
    withheld: 'proven.withheld',
  } as const;
</script>

{#if finding?.state === 'lie'}
  <p class="bad">
    <strong><span aria-hidden="true">✕</span> {$t('trust.differs')}:</strong>
    {what}.
  </p>
{:else if !quiet}
  <p class="soft small">
    {#if finding?.state === 'checked'}
      <span aria-hidden="true">✓</span>
      {$t('proven.checked', { what, height: integer(finding.height, $language) })}
    {:else}
      {$t(unchecked[finding?.state ?? 'moved'], { what })}
    {/if}
  </p>
{/if}
