<script lang="ts">
  // The progress or result of the latest import.
  import { visible } from '../../../shared/format';
  import { when } from '../../../shared/reader';
  import type { Schemas } from './api';
  import { t } from './import.texts';

  const { run, list }: { run: Schemas['ImportRun']; list: 'locations' | 'drivers' } = $props();

  const values = $derived({
    published: run.published,
    total: run.total,
    time: run.startedAt === null ? '—' : $when(run.startedAt, 'minute'),
  });
</script>

{#if run.state === 'RUNNING'}
  <section class="card stack">
    <label class="field">
      <span>{$t('running', values)}</span>
      <progress max={run.total} value={run.published}></progress>
      <small>{$t('running.hint')}</small>
    </label>
  </section>
{:else if run.state === 'DONE'}
  <p class="note good" role="status">
    {$t('done', { n: run.total })} <a href="#/{list}">{$t(`view.${list}`)}</a>
  </p>
{:else}
  <div class="note bad stack" role="alert">
    <p>{$t(run.state === 'PARTIAL' ? 'partial' : 'interrupted', values)} {$t('again')}</p>
    {#if run.failures.length > 0}
      <details open={run.failures.length <= 5}>
        <summary>{$t('failures')}</summary>
        <ul>
          {#each run.failures as { record, reason }, i (i)}
            <li><code>{record}</code>: {visible(reason)}</li>
          {/each}
        </ul>
      </details>
    {/if}
  </div>
{/if}

<style>
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
