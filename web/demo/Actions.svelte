<script lang="ts">
  import FastForward from '@lucide/svelte/icons/fast-forward';
  import Flag from '@lucide/svelte/icons/flag';
  import Scale from '@lucide/svelte/icons/scale';
  import ZapOff from '@lucide/svelte/icons/zap-off';
  import { t } from './demo.texts';
  import type { Result } from './state';

  interface Props {
    busy: string | null;
    results: Result[];
    isLocked: boolean;
    act: (name: string) => Promise<void>;
  }
  const { busy, results, isLocked, act }: Props = $props();

  const buttons = [
    ['break', ZapOff], ['race', Flag], ['skip', FastForward], ['close', Scale],
  ] as const;
  const progress = $derived(`busy.${busy?.split('/')[0] ?? ''}`);
</script>

<section class="card" aria-label={$t('actions')}>
  <h2>{$t('actions')}</h2>
  <div class="buttons">
    {#each buttons as [name, Icon] (name)}
      <button type="button" class="button" disabled={isLocked} onclick={() => act(name)}>
        <Icon aria-hidden="true" />{$t(`action.${name}`)}
      </button>
    {/each}
  </div>
  <div class="results small" role="log" aria-label={$t('results')}>
    {#if t.has(progress)}
      <p class="note">{$t(progress)}</p>
    {:else if results.length === 0}
      <p class="soft">{$t('hint')}</p>
    {/if}
    {#each busy === null ? results : results.slice(0, 1) as { id, code, values }, i (id)}
      {@const tone = code === 'failed' || code === 'noQuorum' ? 'bad' : 'good'}
      <p class={i === 0 && busy === null ? ['note', tone] : 'soft'}>{$t(`result.${code}`, values)}</p>
    {/each}
  </div>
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
  }

  .results {
    display: grid;
    gap: 0.6rem;
    margin-top: 0.8rem;
  }
</style>
