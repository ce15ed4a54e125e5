<script lang="ts">
  // The progress or the result of the last action, shown next to its button.
  import { language } from '../shared/reader';
  import { t } from './demo.texts';
  import Forgery from './Forgery.svelte';
  import Race from './Race.svelte';
  import { explorerAddress, type Activity } from './state';

  const { activity }: { activity: Activity | null } = $props();

  const successes = [
    'stopped', 'started', 'moved', 'broken', 'race', 'skipped', 'closed', 'closedEven', 'tampered', 'added',
  ];
</script>

<div class="small outcome" aria-live="polite">
  {#if activity?.result}
    {const { code, values, page, race, forgery } = $derived(activity.result)}
    <p class={['note', code !== 'atStop' && (successes.includes(code) ? 'good' : 'bad')]}>
      {$t(`result.${code}`, values)}
      {#if page}<a href={explorerAddress(page, $language)} target="_blank">{$t('open.result')}</a>{/if}
    </p>
    {#if race}<Race trips={race} />{/if}
    {#if forgery}<Forgery {forgery} />{/if}
  {:else if activity}
    {const progress = $derived(`busy.${activity.action.split('/')[0] ?? ''}`)}
    {#if t.has(progress)}<p class="note">{$t(progress)}</p>{/if}
  {/if}
</div>

<style>
  .outcome {
    grid-column: 1 / -1;
  }

  .outcome > :global(*) {
    margin-top: 0.6rem;
  }
</style>
