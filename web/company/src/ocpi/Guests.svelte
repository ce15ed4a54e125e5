<script lang="ts">
  // What the guests of a payment provider pay, and where.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { readPlans } from '../drivers/api';
  import PlanChoice from '../drivers/PlanChoice.svelte';
  import { connectionLink, type Connection } from './api';
  import { t as forms } from './forms.texts';
  import { settingsOf } from './model';
  import { t } from './ocpi.texts';

  const { connection }: { connection: Connection } = $props();

  const plans = resource(readPlans);
  const url = $derived(settingsOf(connection)['guest-url'] ?? 'none');
</script>

<section class="card stack" aria-labelledby="guests">
  <div>
    <h2 id="guests">{$forms('guests')}</h2>
    <p class="soft">{$t('guests.how')}</p>
  </div>
  <Loaded from={plans}>
    {#snippet children(all)}
      <div class="actions">
        <PlanChoice plans={all} holder={{ driver: `ocpi:${connection.name}` }} changed={plans.refresh} />
      </div>
    {/snippet}
  </Loaded>
  <dl class="facts">
    <dt>{$forms('guestUrl')}</dt>
    <dd>
      <a href={connectionLink(connection.name, 'settings')}>
        {url === 'none' ? $t('guests.addUrl') : visible(url)}
      </a>
    </dd>
  </dl>
</section>
