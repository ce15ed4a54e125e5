<script lang="ts">
  // Problems of one kind, with their actions.
  import { visible } from '../../../shared/format';
  import { HttpError } from '../../../shared/http';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Action from '../parts/Action.svelte';
  import { control, may, when } from '../world';
  import { connectionLink, type Problem } from './api';
  import type { ProblemGroup } from './model';
  import { label, t } from './problems.texts';

  interface Props { group: ProblemGroup; namesConnection: boolean; changed: () => void }
  const { group, namesConnection, changed }: Props = $props();

  const rowsPerClick = 50;
  let shown = $state(5);

  const { kind, tariff, aboutMoney, problems } = $derived(group);
  const needs = $derived(aboutMoney ? 'money' : 'operate');
  const isDifference = $derived(kind === 'cdr-difference');
  const title = $derived(isDifference && tariff !== null
    ? $t('differences', { tariff: visible(tariff) })
    : $label(`kind.${kind}`));
  const advice = $derived(`advice.${kind}`);

  function meaningOf(action: string): string {
    const key = `meaning.${action === 'dismiss' && aboutMoney ? 'dismissMoney' : action}`;
    return $t(t.has(key) ? key : 'meaning.other');
  }

  async function resolve(chosen: Problem[], action: string) {
    try {
      for (const { number } of chosen) {
        await control.post('/ocpi/problems/{number}', { action }, { number }).catch((cause: unknown) => {
          // A problem disappears by itself when its cause does.
          if (!(cause instanceof HttpError && cause.status === 404)) {
            throw cause;
          }
        });
      }
    } finally {
      changed();
    }
  }
</script>

<section class="card stack">
  <div>
    <div class="actions spread">
      <div class="row">
        <h2>{title}</h2>
        {#if aboutMoney}<Badge text={$t('money')} tone="bad" />{/if}
        <span class="soft small">{$t('count', { n: problems.length })}</span>
        {#if namesConnection}
          <a class="small" href={connectionLink(group.connection)}>{group.connection}</a>
        {/if}
      </div>
      {#if isDifference && problems.length > 1}
        <Action
          label={$t('dismissAll')}
          meaning={$t('dismissAll.meaning', { n: problems.length })}
          {needs}
          act={() => resolve(problems, 'dismiss')}
        />
      {/if}
    </div>
    <p class="soft">
      {#if t.has(advice)}{$t(advice)}{/if}
      {#if !$may(needs)}{$t(`needs.${needs}`)}{/if}
    </p>
  </div>
  <ul class="rows">
    {#each problems.slice(0, shown) as problem (problem.number)}
      <li>
        <div class="row spread">
          <p class="row">
            <strong>{visible(problem.key)}</strong>
            <time class="soft small" datetime={problem.since}>{$when(problem.since, 'minute')}</time>
          </p>
          <div class="row">
            {#each problem.actions as action (action)}
              <Action
                label={$label(`action.${action}`)}
                meaning={meaningOf(action)}
                {needs}
                quiet
                danger={action !== 'retry' && (aboutMoney || action !== 'dismiss')}
                act={() => resolve([problem], action)}
              >
                <p class="soft" lang="en"><strong>{visible(problem.key)}</strong>: {visible(problem.text)}</p>
              </Action>
            {/each}
          </div>
        </div>
        <p lang="en">{visible(problem.text)}</p>
      </li>
    {/each}
  </ul>
  {#if problems.length > shown}
    <div>
      <button type="button" class="button" onclick={() => (shown += rowsPerClick)}>
        {$t('more', { n: Math.min(problems.length - shown, rowsPerClick) })}
      </button>
    </div>
  {/if}
</section>

<style>
  section {
    overflow-wrap: anywhere;
  }
</style>
