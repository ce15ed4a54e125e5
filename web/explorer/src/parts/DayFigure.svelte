<script lang="ts">
  // One number by day: a chart, and the same as a table.
  import { time } from '../../../shared/format';
  import type { Bar } from '../numbers';
  import { language, t } from '../world';
  import DayChart from './DayChart.svelte';

  interface Props {
    title: string;
    bars: Bar[];
    /** What a day's number is called. */
    whole: string;
    /** A second number: a part of the first where `rest` names the remainder, else one beside it. */
    part?: string | undefined;
    rest?: string | undefined;
    show: (value: number) => string;
  }
  const { title, bars, whole, part, rest, show }: Props = $props();
</script>

<section class="card" aria-label={title}>
  <h2>{title}</h2>
  {#if bars.some((bar) => bar.whole + bar.part > 0)}
    <DayChart {bars} {part} rest={rest ?? whole} beside={rest === undefined} {show} />
    <details>
      <summary>{$t('numbers.table')}</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">{$t('numbers.day')}</th>
            <th scope="col" class="number">{whole}</th>
            {#if part}<th scope="col" class="number">{part}</th>{/if}
          </tr>
        </thead>
        <tbody>
          {#each bars.toReversed() as bar (bar.day)}
            <tr>
              <td>{time(bar.day, 'day', $language, 'UTC')}</td>
              <td class="number">{show(bar.whole)}</td>
              {#if part}<td class="number">{show(bar.part)}</td>{/if}
            </tr>
          {/each}
        </tbody>
      </table>
    </details>
  {:else}
    <p class="soft">{$t('numbers.none')}</p>
  {/if}
</section>

<style>
  summary {
    margin-top: 0.5rem;
    color: var(--accent);
    cursor: pointer;
  }

  th {
    white-space: normal;
  }
</style>
