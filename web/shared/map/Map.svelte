<script lang="ts">
  import { onMount } from 'svelte';
  import { visible } from '../format';
  import type { Bounds, Position } from './geo';
  import { listen } from './gestures';
  import { drawLand, readLand, type Land, type LandColours } from './land';
  import Sign from './Sign.svelte';
  import type { MapGroup, MapLine, MapPoint } from './things';
  import {
    gathered,
    moved,
    spotOf,
    toPixel,
    viewOf,
    zoomed,
    type Spot,
    type View,
  } from './view';
  import { t } from './words';

  interface Props {
    /** Without `choose` they only show: say beside the map what they say. */
    points?: readonly MapPoint[];
    lines?: readonly MapLine[];
    choose?: (id: string) => void;
    /** What the map shows, for who cannot see it. */
    label?: string;
    /** Shows points that would cover each other as one. */
    gather?: boolean;
    /** How such a group looks and is called; else it says how many it has. */
    groupOf?: (ids: string[]) => MapGroup;
    selected?: string | undefined;
    focus?: { center: Position; zoom?: number } | undefined;
    me?: Position | undefined;
    pick?: ((at: Position) => void) | undefined;
    moved?: ((view: { center: Position; bounds: Bounds }) => void) | undefined;
  }
  const {
    points = [],
    lines = [],
    choose,
    label,
    gather = false,
    groupOf,
  }: Props = $props();

  /** Free at each edge when all is shown. */
  const margin = 58;
  /** Points closer than that are one. */
  const tooClose = 30;

  let width = $state(0);
  let height = $state(0);
  let land = $state.raw<Land>();
  let frame: HTMLElement;
  let canvas: HTMLCanvasElement;
  let colours = $state.raw<LandColours>();
  /** Where the reader went; undefined while the map follows what it is given. */
  let gone = $state.raw<View>();

  const size = $derived({ width, height });
  const placed = $derived(points.map((point) => ({ ...point, spot: spotOf(point.at) })));
  const traced = $derived(
    lines.map((line) => ({ ...line, spots: line.points.map((each) => spotOf(each)) })),
  );
  const all = $derived([
    ...placed.map((each) => each.spot),
    ...traced.flatMap((each) => each.spots),
  ]);
  const whole = $derived(
    all.length > 0 ? viewOf(all, size, margin) : { centre: { x: 0.5, y: 0.45 }, scale: width },
  );
  const view = $derived(gone ?? whole);
  const scale = $derived(view.scale);
  const groups = $derived(
    gather
      ? gathered(placed, scale, tooClose)
      : placed.map((point) => ({ spot: point.spot, points: [point] })),
  );
  const marks = $derived(
    groups
      .map((group) => ({ ...group, at: toPixel(group.spot, view, size) }))
      .filter(({ at }) => at.x > -20 && at.x < width + 20 && at.y > -20 && at.y < height + 20),
  );

  // Other things to show: the map follows them again.
  const given = $derived(JSON.stringify(all.map(({ x, y }) => [x, y])));
  let followed = '';
  $effect(() => {
    if (given !== followed) {
      followed = given;
      gone = undefined;
    }
  });

  $effect(() => {
    const context = canvas.getContext('2d');
    if (!context || !land || !colours || width === 0 || height === 0) {
      return;
    }
    const sharp = devicePixelRatio;
    const pixels = { width: Math.round(width * sharp), height: Math.round(height * sharp) };
    // To set a size gives the canvas new memory, also when it is the same.
    if (canvas.width !== pixels.width || canvas.height !== pixels.height) {
      Object.assign(canvas, pixels);
    }
    context.setTransform(sharp, 0, 0, sharp, 0, 0);
    context.clearRect(0, 0, width, height);
    drawLand(context, land, view, size, colours);
  });

  const zoom = (factor: number, at?: Spot) => (gone = zoomed(view, factor, size, at));

  onMount(() => {
    const dark = matchMedia('(prefers-color-scheme: dark)');
    // A canvas knows no variables: the style sheet leaves the colours in properties.
    const look = () => {
      const style = getComputedStyle(canvas);
      colours = {
        land: style.color,
        countries: style.outlineColor,
        states: style.columnRuleColor,
      };
    };
    look();
    dark.addEventListener('change', look);
    // Without land the points and lines still show where they are.
    readLand().then(
      (found) => (land = found),
      () => {},
    );
    const stop = listen(frame, {
      move: (dx, dy) => (gone = moved(view, dx, dy)),
      zoom,
      whole: () => (gone = undefined),
    });
    return () => {
      stop();
      dark.removeEventListener('change', look);
    };
  });

  const path = (spots: Spot[]) =>
    spots
      .map((spot, i) => {
        const { x, y } = toPixel(spot, view, size);
        return `${i === 0 ? 'M' : 'L'}${x.toFixed(1)} ${y.toFixed(1)}`;
      })
      .join('');
</script>

<div class="map">
  <!-- Its keys move the map; each of them has a button as well, but for the arrows. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="frame"
    bind:this={frame}
    bind:clientWidth={width}
    bind:clientHeight={height}
    tabindex="0"
    role="group"
    aria-label={label ?? $t('label')}
  >
    <canvas bind:this={canvas} aria-hidden="true"></canvas>
    <svg {width} {height} aria-hidden="true">
      {#each traced as line (line.id)}
        {@const way = path(line.spots)}
        <path class="edge" d={way} />
        <path class="line {line.tone ?? 'accent'}" d={way} />
      {/each}
    </svg>
    {#each marks as { at, spot, points: [first, ...others] } (first?.id)}
      {#if first && others.length > 0}
        {@const group = groupOf?.([first.id, ...others.map((each) => each.id)])}
        {@const name = group ? visible(group.name) : $t('more', { n: others.length + 1 })}
        <button
          type="button"
          class="mark many {group?.tone ?? 'calm'}"
          class:hollow={group?.hollow}
          style:left="{at.x}px"
          style:top="{at.y}px"
          title={name}
          aria-label={name}
          onclick={() => (gone = { centre: spot, scale: zoomed(view, 3, size).scale })}
          >{others.length + 1}</button
        >
      {:else if first && choose}
        <button
          type="button"
          class="mark {first.tone ?? 'accent'}"
          class:shaped={first.shape}
          style:left="{at.x}px"
          style:top="{at.y}px"
          title={visible(first.name)}
          aria-label={visible(first.name)}
          onclick={() => choose(first.id)}
          >{#if first.shape}<Sign shape={first.shape} tone={first.tone} />{:else}{first.mark}{/if}</button
        >
      {:else if first}
        <span
          class="mark {first.tone ?? 'accent'}"
          style:left="{at.x}px"
          style:top="{at.y}px"
          title={visible(first.name)}
          aria-hidden="true">{first.mark}</span
        >
      {/if}
    {/each}
  </div>
  <div class="tools">
    <button type="button" title={$t('closer')} aria-label={$t('closer')} onclick={() => zoom(1.6)}
      >+</button
    >
    <button
      type="button"
      title={$t('further')}
      aria-label={$t('further')}
      onclick={() => zoom(1 / 1.6)}>−</button
    >
    {#if gone && all.length > 0}
      <button
        type="button"
        title={$t('whole')}
        aria-label={$t('whole')}
        onclick={() => (gone = undefined)}>⤢</button
      >
    {/if}
  </div>
  <p class="credit">{$t('credit')}</p>
</div>

<style>
  .map {
    position: relative;
    width: 100%;
    height: 100%;
    min-height: 180px;
    overflow: hidden;
    background: var(--calm-wash);
  }

  .frame {
    position: absolute;
    inset: 0;
    overflow: hidden;
    touch-action: none;
    cursor: grab;
    user-select: none;
  }

  .frame:active {
    cursor: grabbing;
  }

  .frame:focus-visible {
    outline-offset: -2px;
  }

  canvas {
    position: absolute;
    width: 100%;
    height: 100%;
    color: var(--card);
    outline-color: color-mix(in srgb, var(--soft) 55%, var(--card));
    column-rule-color: var(--line);
  }

  svg {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }

  path {
    fill: none;
    stroke-linejoin: round;
    stroke-linecap: round;
  }

  .edge {
    stroke: var(--card);
    stroke-width: 7;
  }

  .line {
    stroke: var(--tone);
    stroke-width: 3.5;
  }

  .accent {
    --tone: var(--accent);
  }

  .calm {
    --tone: var(--calm);
  }

  .wait {
    --tone: var(--wait);
  }

  .bad {
    --tone: var(--bad);
  }

  .faint {
    --tone: var(--soft);
  }

  .mark {
    position: absolute;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    margin: -12px 0 0 -12px;
    padding: 0;
    border: 2px solid var(--card);
    border-radius: 50%;
    background: var(--tone);
    color: var(--on-accent);
    font-size: 12px;
    font-weight: 650;
    line-height: 1;
  }

  button.mark {
    cursor: pointer;
  }

  .shaped {
    border: 0;
    background: none;
  }

  .many {
    width: 30px;
    height: 30px;
    margin: -15px 0 0 -15px;
  }

  .hollow {
    border-color: var(--tone);
    background: var(--card);
    color: var(--tone);
  }

  .tools {
    position: absolute;
    top: 8px;
    right: 8px;
    display: grid;
    border: 1px solid var(--line);
    border-radius: 6px;
    overflow: hidden;
    background: var(--line);
    gap: 1px;
  }

  .tools button {
    width: 34px;
    height: 34px;
    padding: 0;
    border: 0;
    background: var(--card);
    font-size: 18px;
    line-height: 1;
    cursor: pointer;
  }

  .tools button:hover {
    color: var(--accent);
  }

  .tools button:focus-visible {
    outline-offset: -3px;
  }

  .credit {
    position: absolute;
    right: 6px;
    bottom: 3px;
    font-size: 11px;
    color: var(--soft);
    pointer-events: none;
  }
</style>
