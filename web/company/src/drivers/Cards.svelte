<script lang="ts">
  // The cards of one driver, one card that a search has found, or all cards of the company.
  import Plus from '@lucide/svelte/icons/plus';
  import { visible } from '../../../shared/format';
  import { when } from '../../../shared/reader';
  import { resource } from '../../../shared/resource.svelte';
  import { link } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import { Chosen } from '../../../shared/ui/chosen.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Selection from '../../../shared/ui/Selection.svelte';
  import SelectRow from '../../../shared/ui/SelectRow.svelte';
  import { t as ui } from '../../../shared/ui/texts';
  import Action from '../parts/Action.svelte';
  import type { Schemas } from '../setup/api';
  import { control, may } from '../world';
  import { findDrivers, readPlans } from './api';
  import BlockCards from './BlockCards.svelte';
  import CardFields from './CardFields.svelte';
  import { t } from './drivers.texts';
  import PlanChoice from './PlanChoice.svelte';

  const { driver, only }: { driver?: string; only?: number | undefined } = $props();

  type Card = Schemas['OwnCard'];
  const tones = { VALID: 'good', BLOCKED: 'bad', EXPIRED: 'calm' } as const;
  const statusOf = (card: Card) => card.status as keyof typeof tones;
  const actionsOf = (card: Card) =>
    [card.status === 'BLOCKED' ? 'unblocked' : 'blocked', 'removed'] as const;

  let card = $state({ id: '', label: '' });
  const chosen = new Chosen();
  const isSelectable = $derived((driver ?? only) === undefined && $may('operate'));
  /** The `after` value of each page up to the current one. */
  let pages = $state([0]);

  const shownMax = 100;

  const page = resource(async () => {
    const found = await control.post('/cards/search', {
      cards: driver !== undefined ? { driver } : only !== undefined ? { number: only } : undefined,
      after: pages.at(-1),
    });
    const cards = found.cards.slice(0, shownMax);
    return { cards, after: found.cards.length > shownMax ? cards.at(-1)?.number ?? null : null };
  });
  const names = resource(async () => {
    const ids = driver === undefined ? page.data?.cards.flatMap((each) => each.driver ?? []) : [];
    const drivers = ids?.length ? (await findDrivers({ ids })).drivers : [];
    return new Map(drivers.map((each) => [each.id, each.name]));
  });
  const plans = resource(async (signal) => (driver === undefined ? readPlans(signal) : []));

  export const refresh = (): void => page.refresh();

  async function add() {
    await control.post('/cards', { id: card.id, label: card.label.trim() || null, driver });
    card = { id: '', label: '' };
    refresh();
  }

  const change = (path: 'blocked' | 'unblocked' | 'removed', { number }: Card) => () =>
    control.post(`/cards/${path}`, { number }).then(refresh);
</script>

<section class="card stack">
  <div class="actions spread">
    {#if driver === undefined}
      <a href="#/search">{$t('card.find')}</a>
    {:else}
      <h2>{$t('tab.cards')}</h2>
    {/if}
    <Action
      label={$t('card.add')}
      meaning={$t(driver === undefined ? 'card.add.nobody' : 'card.add.means')}
      needs="operate"
      act={add}
      icon={Plus}
    >
      <CardFields bind:card required />
    </Action>
  </div>
  <Loaded from={page}>
    {#snippet children({ cards, after })}
      {#if cards.length === 0}
        <p class="soft">{$t('cards.none')}</p>
      {:else}
        {#if isSelectable}
          {const numbers = $derived(
            cards.map((each) => each.number).filter((each) => chosen.has(String(each))),
          )}
          <Selection ids={cards.map((each) => String(each.number))} {chosen}>
            <BlockCards cards={{ numbers }} n={numbers.length} changed={refresh} />
          </Selection>
        {/if}
        <ul class="rows">
          {#each cards as each (each.number)}
            {const name = $derived(visible(each.label ?? $t('card.number', { n: each.id })))}
            <li class="row spread">
              <span class="row">
                {#if isSelectable}<SelectRow id={String(each.number)} {name} {chosen} />{/if}
                <strong>{name}</strong>
                <code class="soft">{visible(each.id)}</code>
                <Badge tone={tones[statusOf(each)]} text={$t(`status.${statusOf(each)}`)} />
                {#if each.expiresAt}
                  <span class="soft small">
                    {$t('card.until', { date: $when(each.expiresAt, 'day') })}
                  </span>
                {/if}
                {#if driver === undefined && each.driver !== null}
                  <a href={link(['drivers', each.driver])}>
                    {visible(names.data?.get(each.driver) ?? each.driver)}
                  </a>
                {/if}
              </span>
              <span class="row">
                {#if each.driver === null && plans.data?.length}
                  <PlanChoice plans={plans.data} holder={{ card: each.number }} changed={plans.refresh} />
                {/if}
                {#each actionsOf(each) as path (path)}
                  <Action
                    label={$t(`card.${path}`)}
                    meaning={$t(`card.${path}.means`, { name })}
                    needs="operate"
                    act={change(path, each)}
                    quiet
                  />
                {/each}
              </span>
            </li>
          {/each}
        </ul>
      {/if}
      {#if after !== null || pages.length > 1}
        <div class="actions">
          <button
            type="button"
            class="button"
            disabled={pages.length === 1}
            onclick={() => pages.pop()}
          >
            {$ui('previous')}
          </button>
          <button
            type="button"
            class="button"
            disabled={after === null}
            onclick={() => pages.push(after ?? 0)}
          >
            {$ui('next')}
          </button>
        </div>
      {/if}
    {/snippet}
  </Loaded>
</section>
