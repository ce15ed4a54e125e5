<script lang="ts">
  // A card with one bar per day, and the same numbers as a table.
  import type uPlot from 'uplot';
  import { time } from '../format';
  import { language } from '../reader';
  import { t } from './chart.texts';
  import type { Bar } from './types';

  interface Props {
    title: string;
    note?: string;
    /** Consecutive days, oldest first. */
    bars: Bar[];
    /** The label of `Bar.whole`. */
    whole: string;
    /** The label of `Bar.part`. Without `rest`, it is a separate bar next to the first. */
    part?: string | undefined;
    /** The label of `whole` minus `part`. With it, the two are stacked. */
    rest?: string | undefined;
    show: (value: number) => string;
  }
  const { title, note, bars, whole, part, rest, show }: Props = $props();

  const beside = $derived(rest === undefined);
  let element = $state<HTMLDivElement>();
  let dark = $state(matchMedia('(prefers-color-scheme: dark)').matches);

  $effect(() => {
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    const read = () => (dark = scheme.matches);
    scheme.addEventListener('change', read);
    return () => scheme.removeEventListener('change', read);
  });

  const dayAt = (i: number) => {
    const bar = bars[i];
    return bar === undefined ? '' : time(bar.day, 'date', $language, 'UTC');
  };

  function options(Plot: typeof uPlot, host: HTMLElement): uPlot.Options {
    const style = getComputedStyle(host);
    const colour = (name: string) => style.getPropertyValue(name).trim();
    const font = `12px ${style.fontFamily}`;
    const ticks = { show: false };
    const axis = { stroke: colour('--soft'), font, grid: { stroke: colour('--faint') }, ticks };
    const series = (fill: string, align: 1 | -1): uPlot.Series => {
      const bar = Plot.paths.bars?.(
        beside && part !== undefined ? { size: [0.36, 24], align } : { size: [0.7, 48] });
      return { fill, width: 0, points: { show: false }, ...(bar === undefined ? {} : { paths: bar }) };
    };
    // The values are whole numbers, so the grid has no fractions.
    const steps = Array.from({ length: 15 }, (_, i) => [1, 2, 5].map((n) => n * 10 ** i)).flat();
    const widthOf = (labels: string[] | null) =>
      20 + 7 * Math.max(1, ...(labels ?? []).map((each) => each.length));
    return {
      width: host.clientWidth,
      height: 180,
      cursor: { show: false },
      legend: { show: false },
      axes: [
        {
          ...axis, size: 30, gap: 10, space: 60, grid: { show: false }, values: (_, all) => all.map(dayAt),
          incrs: [1, 2, 5, 7, 14, 30, 60, 90],
        },
        { ...axis, size: (_, all) => widthOf(all), values: (_, all) => all.map(show), incrs: steps },
      ],
      scales: {
        x: { time: false, range: [-0.5, bars.length - 0.5] },
        y: { range: (_, least, most) => [Math.min(least, 0), Math.max(most, 1) * 1.05] },
      },
      // A part is drawn over the whole.
      series: [{}, series(colour('--accent'), -1), series(colour('--second'), 1)],
    };
  }

  $effect(() => {
    const host = element;
    if (!host) {
      return undefined;
    }
    const data: uPlot.AlignedData = [
      bars.map((_, i) => i),
      bars.map((bar) => bar.whole),
      bars.map((bar) => bar.part ?? 0),
    ];
    let plot: uPlot | undefined;
    let gone = false;
    // Reading these redraws the chart when they change.
    host.dataset.scheme = dark ? 'dark' : 'light';
    host.lang = $language;
    void Promise.all([import('uplot'), import('uplot/dist/uPlot.min.css')]).then(
      ([{ default: Plot }]) => {
        if (!gone) {
          plot = new Plot(options(Plot, host), data, host);
        }
      },
    );
    const watch = new ResizeObserver(() =>
      plot?.setSize({ width: host.clientWidth, height: 180 }),
    );
    watch.observe(host);
    return () => {
      gone = true;
      watch.disconnect();
      plot?.destroy();
    };
  });
</script>

<section class="card" aria-label={title}>
  <h2>{title}</h2>
  {#if note}<p class="lead">{note}</p>{/if}
  {#if bars.some((bar) => bar.whole !== 0 || bar.part)}
    <p class="row small soft">
      <span><i class="rest"></i>{rest ?? whole}</span>
      {#if part}<span><i class="part"></i>{part}</span>{/if}
    </p>
    <div bind:this={element} aria-hidden="true"></div>
    <details>
      <summary class="small">{$t('table')}</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">{$t('day')}</th>
            <th scope="col" class="number">{whole}</th>
            {#if part}<th scope="col" class="number">{part}</th>{/if}
          </tr>
        </thead>
        <tbody>
          {#each bars.toReversed() as bar (bar.day)}
            <tr>
              <td>{time(bar.day, 'day', $language, 'UTC')}</td>
              <td class="number">{show(bar.whole)}</td>
              {#if part}<td class="number">{show(bar.part ?? 0)}</td>{/if}
            </tr>
          {/each}
        </tbody>
      </table>
    </details>
  {:else}
    <p class="soft">{$t('none')}</p>
  {/if}
</section>

<style>
  /* The second color also differs from the first in lightness, in both themes. */
  section {
    --second: #c98a1e;
  }

  .lead {
    margin-bottom: 0.5rem;
  }

  summary {
    margin-top: 0.5rem;
    color: var(--accent);
    cursor: pointer;
  }

  th {
    white-space: normal;
  }

  div {
    min-height: 180px;
    overflow: hidden;
  }

  i {
    display: inline-block;
    width: 0.7rem;
    height: 0.7rem;
    margin-right: 0.35rem;
    border-radius: 2px;
  }

  .rest {
    background: var(--accent);
  }

  .part {
    background: var(--second);
  }
</style>
