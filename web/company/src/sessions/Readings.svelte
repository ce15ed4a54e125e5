<script lang="ts">
  // The meter readings of a session, with the average power between them.
  import { exactEnergy, power } from '../../../shared/format';
  import { language, when } from '../world';
  import type { Detail } from './history';
  import { label, t } from './sessions.texts';

  const { detail }: { detail: Detail } = $props();

  const collapsedMax = 12;
  let isExpanded = $state(false);

  const readings = $derived(detail.readings.map((reading, index, all) => {
    const before = all[index - 1] ?? reading;
    const hours = (Date.parse(reading.at) - Date.parse(before.at)) / 3_600_000;
    return { ...reading, watts: hours > 0 ? (reading.energyWh - before.energyWh) / hours : null };
  }));
  const hasMeter = $derived(readings.some((each) => each.meterWh !== null));
  const curve = $derived.by(() => {
    const times = readings.map((each) => Date.parse(each.at));
    const start = Math.min(...times);
    const length = Math.max(...times) - start || 1;
    const most = Math.max(1, ...readings.map((each) => each.energyWh));
    return readings.map((each, index) =>
      `${(100 * ((times[index] ?? start) - start)) / length},${100 - (96 * each.energyWh) / most}`)
      .join(' ');
  });
</script>

<section class="card" aria-labelledby="readings">
  <h2 id="readings">{$t(hasMeter ? 'readings' : 'readings.course')}</h2>
  <div class="stack">
    {#if readings.length > 2}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={$t('curve')}>
        <polygon points="{curve} 100,100" />
        <polyline points={curve} />
      </svg>
    {/if}
    <table aria-labelledby="readings">
      <thead>
        <tr>
          <th scope="col">{$t('time')}</th>
          <th scope="col" class="number">{$t(hasMeter ? 'meter' : 'energy')}</th>
          <th scope="col" class="number">{$t('power')}</th>
        </tr>
      </thead>
      <tbody>
        {#each isExpanded ? readings : readings.slice(0, collapsedMax) as each, index (index)}
          <tr>
            <td>{$when(each.at, 'clock').split(' ')[0]}</td>
            <td class="number">{exactEnergy(each.meterWh ?? each.energyWh, $language)}</td>
            <td class="number">{each.watts === null ? '—' : power(each.watts, $language)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if !isExpanded && readings.length > collapsedMax}
      <button type="button" class="button" onclick={() => (isExpanded = true)}>
        {$t('readings.all', { n: readings.length })}
      </button>
    {/if}
    <p class="soft small">
      {$t(detail.session.kind === 'RESERVED' ? 'readings.station' : 'readings.operator')}
      {#if !hasMeter}{$t('readings.derived')}{/if}
      {#if detail.readingsMissing}{$t('readings.missing')}{/if}
      {#if detail.signedStatus}{$label(`signed.${detail.signedStatus}`)}{/if}
    </p>
  </div>
</section>

<style>
  svg {
    width: 100%;
    height: 7rem;
  }

  polygon {
    fill: var(--accent-wash);
  }

  polyline {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }

  th.number:last-child,
  td.number:last-child {
    padding-right: 0;
  }
</style>
