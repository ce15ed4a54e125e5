<script lang="ts">
  import { t } from '../app.texts';
  import { readVehicles } from '../cars';
  import type { Vehicle } from '../contract';
  import { driver } from '../driver.svelte';

  let vehicles = $state.raw<Vehicle[]>(driver.vehicle ? [driver.vehicle] : []);
  // Offline, the list holds only the current model.
  readVehicles().then((all) => (vehicles = all), () => {});

  function choose(id: string) {
    const model = vehicles.find((each) => each.id === id);
    if (model) {
      driver.choose(model);
    }
  }
</script>

<label class="field">
  <span>{$t('vehicle')}</span>
  <select
    required
    value={driver.vehicle?.id ?? ''}
    onchange={(event) => choose(event.currentTarget.value)}
  >
    {#if !driver.vehicle}<option value="">{$t('vehicle.choose')}</option>{/if}
    {#each vehicles as each (each.id)}<option value={each.id}>{each.name}</option>{/each}
  </select>
</label>
