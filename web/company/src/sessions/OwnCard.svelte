<script lang="ts">
  // Finds one of the company's cards by its driver or label, because staff do not see card IDs.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import { t as driverText } from '../drivers/drivers.texts';
  import { withoutKind } from '../search/typed';
  import { control } from '../world';
  import type { PayingCard } from './history';
  import { t } from './sessions.texts';

  let { chosen = $bindable() }: { chosen: PayingCard | null } = $props();

  const typingMs = 200;
  const driversMax = 5;

  let typed = $state('');
  const found = resource(async (signal) => {
    const text = withoutKind(typed);
    await new Promise((resume) => setTimeout(resume, typingMs));
    if (text === '' || signal.aborted) {
      return null;
    }
    const { drivers, cards, hasMore } = await control.post('/search', { text });
    const held = await Promise.all(drivers.slice(0, driversMax)
      .map(({ id }) => control.post('/cards/search', { cards: { driver: id } })));
    const all = new Map([...held.flatMap((page) => page.cards), ...cards].map((each) => [each.number, each]));
    return {
      hasMore: hasMore || drivers.length > driversMax,
      cards: Array.from(all.values(), ({ number, id, label, driver, status }) => ({
        number,
        status: status as 'VALID' | 'BLOCKED' | 'EXPIRED',
        name: label ?? id,
        driver: drivers.find((each) => each.id === driver)?.name ?? null,
      })),
    };
  });

  const nameOf = $derived(({ driver, name }: PayingCard) =>
    visible([driver, $t('driver.card', { number: name })].filter(Boolean).join(' · ')));
</script>

{#if chosen}
  <p class="row spread">
    <strong>{nameOf(chosen)}</strong>
    <button type="button" class="button" onclick={() => (chosen = null)}>{$t('ask.other')}</button>
  </p>
{:else}
  <label class="field">
    <span>{$t('ask.own')}</span>
    <!-- Until a card is chosen, a typed name must not let the form bill the present payer. -->
    <input
      type="search"
      autocomplete="off"
      maxlength="200"
      bind:value={typed}
      {@attach (input) => input.setCustomValidity(typed.trim() === '' ? '' : $t('ask.choose'))}
    />
  </label>
  {#if found.error !== null}
    <p class="note bad" role="alert">{$errorText(found.error)}</p>
  {:else if found.data}
    <ul class="rows">
      {#each found.data.cards as card (card.number)}
        <li class="row spread">
          <button type="button" class="link" onclick={() => (chosen = card)}>{nameOf(card)}</button>
          <span class="soft small">{$driverText(`status.${card.status}`)}</span>
        </li>
      {:else}
        <li class="soft">{$t('ask.none')}</li>
      {/each}
      {#if found.data.hasMore}<li class="soft">{$t('ask.more')}</li>{/if}
    </ul>
  {/if}
{/if}
