<script lang="ts">
  // Pending, canceled and rejected orders. They are shown on every page, so a reload cannot hide them.
  import { onMount } from 'svelte';
  import { address, go, link } from '../../shared/router';
  import { driver } from '../driver.svelte';
  import { planner } from '../plan/planner.svelte';
  import { rejectionText } from '../rejections';
  import { trips, type Result, type TripOrder } from './store.svelte';
  import { t } from './trips.texts';

  const kindOf = ({ operation }: TripOrder) => operation === 'cancel'
    ? 'cancel'
    : operation === 'reserve' || operation === 'charge' ? 'reserve' : 'change';

  const waiting = $derived(trips.all.filter((trip) => trip.state === 'WAITING'));
  const isWaiting = (order: TripOrder) => waiting.some((trip) => trip.request === order.id);
  const kinds = $derived([...new Set(trips.orders.filter((each) => !isWaiting(each)).map(kindOf))]);
  const rejection = $derived(trips.rejection);

  function open(trip: string) {
    planner.show(null);
    if (['plan', 'location', 'charge'].includes($address.parts[0] ?? '')) {
      go(link(['trips', trip]));
    }
  }

  onMount(() => driver.on('order', ({ order, reply }: Result) => {
    const isNewTrip = order.operation === 'reserve' || order.body.journey !== undefined;
    if (isNewTrip && reply.ok && reply.body?.trip && !order.body.wait) {
      open(reply.body.trip);
    }
  }));

  onMount(() => address.subscribe(() => (trips.canceled = '')));

  function wait({ order }: Result) {
    trips.place('reserve', { legs: [], ...order.body, wait: {} });
    planner.show(null);
    go('#/');
  }

  /** Shows the route that the node offers instead, or plans again. The driver then reviews it. */
  function replan({ order, reply }: Result) {
    const { journey, itinerary, trip } = order.body;
    const offer = reply.body?.replan;
    if (offer && journey && itinerary?.route) {
      const { plan, replans, missed } = offer;
      planner.show({
        journey: { ...journey, replans, missed },
        places: itinerary.route,
        plans: [plan],
        snapped: [],
      });
    } else {
      void planner.search();
    }
    trips.rejection = null;
    const old = itinerary?.ends ?? trip;
    go(old ? link(['plan', old]) : '#/plan');
  }

  const reveal = (element: HTMLElement) => element.scrollIntoView({ block: 'center' });
</script>

{#each kinds as kind (kind)}
  <p class="note" role="status" {@attach reveal}>
    <strong>{$t(`pending.${kind}`)}</strong>
    {#if driver.state !== 'online'}{$t('pending.offline')}{/if}
  </p>
{/each}

{#if trips.canceled && kinds.length === 0}
  <p class="note good" role="status" {@attach reveal}>
    <strong>{$t('canceled')}</strong>
    {#if $address.parts[0] !== 'trips'}<a href={link(['trips', trips.canceled])}>{$t('view')}</a>{/if}
  </p>
{/if}

{#if rejection}
  {const { order, reply } = $derived(rejection)}
  <div class="note bad" role="alert" {@attach reveal}>
    <strong>{$t(`rejected.${kindOf(order)}`)}</strong>
    <p>{$rejectionText(reply)}</p>
    <div class="actions">
      {#if order.body.journey}
        <button type="button" class="button primary" onclick={() => replan(rejection)}>
          {$t(reply.body?.replan ? 'rejected.alternative' : 'rejected.again')}
        </button>
      {/if}
      {#if order.operation === 'reserve' && reply.code === 'OCCUPIED' && !order.body.wait}
        <button type="button" class="button" onclick={() => wait(rejection)}>
          {$t('waiting.join')}
        </button>
      {/if}
      <button type="button" class="button" onclick={() => (trips.rejection = null)}>
        {$t('dismiss')}
      </button>
    </div>
  </div>
{/if}

<style>
  .actions {
    margin-top: 0.6rem;
  }
</style>
