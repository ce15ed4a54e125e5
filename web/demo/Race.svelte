<script lang="ts">
  import CompanyMark from '../explorer/src/parts/CompanyMark.svelte';
  import { language } from '../shared/reader';
  import Badge from '../shared/ui/Badge.svelte';
  import { t } from './demo.texts';
  import { explorerAddress, type RaceTrip } from './state';

  const { trips }: { trips: RaceTrip[] } = $props();

  const tones = { reserved: 'good', taken: 'bad', released: 'calm' } as const;
</script>

<table aria-label={$t('race')}>
  <tbody>
    {#each trips as { driver, trip, stops } (driver)}
      <tr>
        <th scope="row"><a href={explorerAddress(['trips', trip], $language)} target="_blank">{driver}</a></th>
        {#each stops as { town, company, state }, i (i)}
          <td>
            <div><CompanyMark id={company} /> {town}</div>
            <Badge text={$t(`stop.${state}`)} tone={tones[state]} />
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    font-size: 0.8rem;
  }

  th,
  td {
    padding: 0.25rem 0.4rem 0.25rem 0;
    border: 0;
  }

  th {
    font-weight: 650;
  }
</style>
