<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import { language } from '../shared/reader';
  import { t } from './checks.texts';
  import { measuredOf, quantity } from './measured';
  import { explorerAddress, type Check as Checked, type Decisions } from './state';

  interface Props {
    checks: Checked[];
    decisions: Decisions | null;
    isRunning: boolean;
  }
  const { checks, decisions, isRunning }: Props = $props();

  const passed = $derived(checks.filter((each) => each.passed).length);
  const time = (ms: number) => quantity(ms, 'ms', $language);
</script>

<section class="card" aria-label={$t('checks')}>
  <h2 class="row spread">
    {$t('checks')}
    <span class="soft">{$t(isRunning ? 'running' : 'passed', { passed, all: checks.length })}</span>
  </h2>
  {#if decisions}
    <p class="soft">
      {$t('decisions', {
        n: decisions.count, median: time(decisions.medianMs), p95: time(decisions.p95Ms),
      })}
    </p>
  {/if}
  <ol>
    {#each checks as check (check.id)}
      {const key = $derived(`check.${check.id}`)}
      {const claim = $derived(t.has(key) ? $t(key) : check.id)}
      {const Icon = $derived(check.passed ? Check : X)}
      <li class={{ bad: !check.passed }}>
        <Icon role="img" aria-label={$t(check.passed ? 'mark.passed' : 'mark.failed')} />
        <div>
          {#if check.page.length > 0}
            <a href={explorerAddress(check.page, $language)} target="_blank">{claim}</a>
          {:else}
            {claim}
          {/if}
          <p class="soft measured">{measuredOf(check, $language)}</p>
        </div>
      </li>
    {/each}
  </ol>
</section>

<style>
  h2 span,
  p,
  ol {
    font-size: 0.82rem;
    font-weight: 400;
  }

  ol {
    margin: 0.4rem 0 0;
    padding: 0;
    line-height: 1.3;
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.35rem;
    padding-block: 0.13rem;
  }

  a {
    text-decoration: underline;
  }

  .measured {
    font-size: 0.76rem;
  }

  li :global(svg) {
    width: 15px;
    height: 15px;
    stroke-width: 3;
  }

  li:not(.bad) :global(svg) {
    color: var(--accent);
  }
</style>
