<script lang="ts">
  import Company from '../explorer/src/parts/Company.svelte';
  import { language } from '../shared/reader';
  import { t } from './demo.texts';
  import { explorerAddress, type Car } from './state';

  const { cars }: { cars: Car[] } = $props();
</script>

<section class="card" aria-label={$t('trips')}>
  <h2>{$t('trips')}</h2>
  <div class="grid">
    {#each cars as car (car.driver)}
      <div>
        <p class="row"><strong>{car.driver}</strong> <span class="soft"><Company id={car.company} /></span></p>
        <a href={explorerAddress(['trips', car.trip], $language)} target="_blank">{car.from} → {car.to}</a>
        <p class="soft">
          <meter aria-label={$t('battery')} max="1000" low="200" optimum="1000" value={car.socPermille}></meter>
          {$t(`car.${car.activity}`, { town: car.town })}
        </p>
      </div>
    {:else}
      <p class="soft">{$t('trips.none')}</p>
    {/each}
  </div>
</section>

<style>
  .grid {
    --column: 16rem;
    font-size: 0.86rem;
  }

  meter {
    width: 2.2rem;
  }
</style>
