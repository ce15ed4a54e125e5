<script lang="ts">
  import FastForward from '@lucide/svelte/icons/fast-forward';
  import FilePen from '@lucide/svelte/icons/file-pen-line';
  import Flag from '@lucide/svelte/icons/flag';
  import Plus from '@lucide/svelte/icons/plus';
  import Scale from '@lucide/svelte/icons/scale';
  import ZapOff from '@lucide/svelte/icons/zap-off';
  import { t } from './demo.texts';
  import Outcome from './Outcome.svelte';
  import type { Activity } from './state';

  interface Props {
    activity: Activity | null;
    isLocked: boolean;
    /** Whether the network has as many companies as the demo offers. */
    isFull: boolean;
    act: (name: string) => Promise<void>;
  }
  const { activity, isLocked, isFull, act }: Props = $props();

  const buttons = [
    ['race', Flag], ['break', ZapOff], ['tamper', FilePen], ['add', Plus], ['skip', FastForward],
    ['close', Scale],
  ] as const;
  const own = $derived(buttons.some(([name]) => name === activity?.action) ? activity : null);
</script>

<section class="card" aria-label={$t('actions')}>
  <h2>{$t('actions')}</h2>
  <div class="buttons">
    {#each buttons as [name, Icon] (name)}
      <button
        type="button"
        class="button"
        disabled={isLocked || (name === 'add' && isFull)}
        onclick={() => act(name)}
      >
        <Icon aria-hidden="true" />{$t(`action.${name}`)}
      </button>
    {/each}
  </div>
  <Outcome activity={own} />
  {#if own === null}<p class="soft small hint">{$t('hint')}</p>{/if}
</section>

<style>
  .buttons {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(10rem, 40%), 1fr));
    gap: 0.5rem;
  }

  button {
    gap: 0.3rem;
    padding-inline: 0.3rem;
    font-size: 0.9rem;
  }

  .hint {
    margin-top: 0.8rem;
  }
</style>
