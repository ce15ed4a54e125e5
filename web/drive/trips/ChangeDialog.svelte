<script lang="ts">
  // Shows how the reservations of a trip would change, and sends the changes if the driver agrees.
  import { untrack, type Snippet } from 'svelte';
  import { money } from '../../shared/format';
  import { language } from '../../shared/reader';
  import { resource } from '../../shared/resource.svelte';
  import Dialog from '../../shared/ui/Dialog.svelte';
  import { driver } from '../driver.svelte';
  import { t } from './change.texts';
  import ChangeFacts from './ChangeFacts.svelte';
  import type { Wish } from './changes';
  import { check } from './check.svelte';
  import type { Journey } from './model';
  import { changesOf, moveOf, stillHolds, type Change } from './moves';
  import Outlook from './Outlook.svelte';
  import { spotOf } from './places';
  import Previewed from './Previewed.svelte';
  import { trips } from './store.svelte';
  import { preview, type Terms } from './terms';

  interface Props {
    journey: Journey;
    title: string;
    confirm?: string | undefined;
    /** Undefined while the choices load. */
    wish: Wish | undefined;
    close: () => void;
    /** The choices that make the wish. */
    children?: Snippet;
  }
  const { journey, title, confirm, wish, close, children }: Props = $props();

  async function ask(asked: Wish, isPreview = true) {
    const checked = await check(journey, asked, isPreview);
    return { checked, changes: changesOf(journey, checked, driver.now(Date.now()), asked.swap) };
  }

  /** A move is a new reservation, on today's terms. */
  async function priced(change: Change) {
    const result = change.action === 'MOVE' && change.to ? await preview([change.to]) : { terms: [] };
    return { change, result, terms: 'terms' in result ? result.terms[0] : undefined };
  }

  const loaded = resource(async () => {
    const asked = wish;
    const found = asked && await untrack(() => ask(asked));
    return found && { asked, checked: found.checked, items: await Promise.all(found.changes.map(priced)) };
  });
  // The result of the previous choice must not be shown or sent while the new one loads.
  const offer = $derived(loaded.data?.asked === wish ? loaded.data : undefined);
  const possible = $derived(offer?.items.filter(({ result }) => 'terms' in result) ?? []);
  const fees = $derived(possible.map(({ change }) => change.fee).filter(({ amount }) => amount > 0)
    .map((fee) => money(fee, $language)).join(' + '));
  const isFine = $derived(offer?.checked && !offer.checked.problem && offer.items.length === 0);
  // The operator holds the stop only if it learns of the delay, even if no reservation changes.
  const onlyReports = $derived(Boolean(wish?.delay && offer?.checked) && possible.length === 0);

  function send({ change, terms }: { change: Change; terms: Terms | undefined }) {
    const { action, leg, to, stop } = change;
    if (terms) {
      trips.place('replace', moveOf(change, terms.leg, spotOf(terms.leg)));
    } else if (action === 'EXTEND' && to) {
      trips.place('extend', { leg, until: to.window.until, energyWh: to.energyWh });
    } else if (action === 'CANCEL') {
      trips.cancel([stop]);
    }
  }

  async function act() {
    // A fee may have begun while the dialog was open.
    const [asked = {}, shown] = [wish, possible];
    const fresh = await ask(asked, false);
    if (asked.delay && !fresh.checked) {
      throw new Error($t('change.failed'));
    }
    if (asked !== wish || !stillHolds(shown.map((each) => each.change), fresh.changes)) {
      loaded.refresh();
      throw new Error($t('change.outdated'));
    }
    shown.forEach(send);
    const [stop] = asked.delay?.stops ?? [];
    if (stop && asked.delay) {
      const at = new Date(driver.now(Date.now())).toISOString();
      trips.note(stop, { late: { arrival: asked.delay.arrival, at } });
    }
  }
</script>

<Dialog
  {title}
  confirm={onlyReports ? $t('late.confirm') : isFine ? undefined : confirm ?? $t('extend.confirm')}
  ready={possible.length > 0 || onlyReports}
  {act}
  {close}
>
  {@render children?.()}
  {#if isFine}<p class="note good" role="status">{$t(onlyReports ? 'late.fits' : 'change.none')}</p>{/if}
  {#if offer?.checked === null && wish?.delay}
    <p class="note bad" role="alert">{$t('change.failed')}</p>
  {:else if offer}
    {const instead = $derived(wish?.swap && { leg: wish.swap.stop.leg, evse: wish.swap.by.evse })}
    <Outlook {journey} checked={offer.checked} {instead} />
  {:else}
    <Previewed data={undefined} error={loaded.error} />
  {/if}
  {#if possible.length > 1}
    <p class={{ note: fees !== '' }}>
      {$t(fees === '' ? 'change.allFree' : 'change.allFees', { count: possible.length, price: fees })}
    </p>
  {/if}
  {#each offer?.items ?? [] as { change, result, terms } (change.leg)}
    <ChangeFacts {change} {terms} />
    <Previewed data={result} error={null} />
  {/each}
</Dialog>
