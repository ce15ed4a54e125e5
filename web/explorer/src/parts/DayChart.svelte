<script lang="ts">
  import type uPlot from 'uplot';
  import { time } from '../../../shared/format';
  import type { Bar } from '../numbers';
  import { language } from '../world';

  interface Props {
    bars: Bar[];
    /** What a bar's part is called, and the rest of it. */
    part?: string | undefined;
    rest: string;
    /** Whether the part is a number of its own, and stands beside the other. */
    beside?: boolean;
    show: (value: number) => string;
  }
  const { bars, part, rest, beside = false, show }: Props = $props();

  let host: HTMLDivElement;
  let dark = $state(matchMedia('(prefers-color-scheme: dark)').matches);

  $effect(() => {
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    const read = () => (dark = scheme.matches);
    scheme.addEventListener('change', read);
    return () => scheme.removeEventListener('change', read);
  });

  /** The days are those of UTC, wherever the reader is. */
  const dayAt = (i: number) => {
    const bar = bars[i];
    return bar === undefined ? '' : time(bar.day, 'date', $language, 'UTC');
  };

  function options(Plot: typeof uPlot, width: number): uPlot.Options {
    const style = getComputedStyle(host);
    const colour = (name: string) => style.getPropertyValue(name).trim();
    const font = `12px ${style.fontFamily}`;
    const axis = { stroke: colour('--soft'), font, grid: { stroke: colour('--faint') } };
    const series = (fill: string, align: 1 | -1): uPlot.Series => {
      const bar = Plot.paths.bars?.(
        beside && part !== undefined ? { size: [0.36, 24], align } : { size: [0.7, 48] });
      return { fill, width: 0, points: { show: false }, ...(bar === undefined ? {} : { paths: bar }) };
    };
    // All numbers are whole, so no line of the grid stands between two of them.
    const steps = Array.from({ length: 15 }, (_, i) => [1, 2, 5].map((n) => n * 10 ** i)).flat();
    const widthOf = (labels: string[] | null) =>
      20 + 7 * Math.max(1, ...(labels ?? []).map((each) => each.length));
    return {
      width,
      height: 180,
      cursor: { show: false },
      legend: { show: false },
      axes: [
        { ...axis, values: (_, all) => all.map(dayAt), incrs: [1, 2, 5, 7, 14, 30, 60, 90] },
        { ...axis, size: (_, all) => widthOf(all), values: (_, all) => all.map(show), incrs: steps },
      ],
      scales: {
        x: { time: false, range: [-0.5, bars.length - 0.5] },
        y: { range: (_, __, most) => [0, Math.max(most, 1) * 1.05] },
      },
      // A part is drawn over the whole.
      series: [{}, series(colour('--accent'), -1), series(colour('--second'), 1)],
    };
  }

  $effect(() => {
    const data: uPlot.AlignedData = [
      bars.map((_, i) => i),
      bars.map((bar) => bar.whole),
      bars.map((bar) => bar.part),
    ];
    let plot: uPlot | undefined;
    let gone = false;
    // What is drawn depends on these as well.
    host.dataset.scheme = dark ? 'dark' : 'light';
    host.lang = $language;
    void Promise.all([import('uplot'), import('uplot/dist/uPlot.min.css')]).then(
      ([{ default: Plot }]) => {
        if (!gone) {
          plot = new Plot(options(Plot, host.clientWidth), data, host);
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

<p class="row small soft">
  <span><i class="rest"></i>{rest}</span>
  {#if part}<span><i class="part"></i>{part}</span>{/if}
</p>
<div bind:this={host} aria-hidden="true"></div>

<style>
  /* Told from the first by its lightness too, on both themes. */
  p,
  div {
    --second: #c98a1e;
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
