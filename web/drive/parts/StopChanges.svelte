<script lang="ts">
  // What can be changed about one stop that lies ahead.
  import { money, visible } from '../../shared/format';
  import { during, language, when } from '../../shared/reader';
  import type { LegCosts, OtherStop, Reply } from '../contract';
  import { driver } from '../driver.svelte';
  import { t } from '../i18n/translate';
  import { network } from '../network.svelte';
  import { numberOf, tripOf, type KeptLeg } from '../trips';
  import Choice from './Choice.svelte';
  import type { Told } from './told';

  interface Props {
    stop: KeptLeg;
    cost: LegCosts | undefined;
    /** Charging points that can be had instead. */
    others: OtherStop[];
    /** The only stop that is left: taking it back is taking the trip back. */
    alone: boolean;
    working: boolean;
    backPrice: string;
    /** Does it, says how it ended, and asks for the prices anew. */
    act: (doing: () => Promise<Reply | null>, told: Told) => Promise<void>;
  }
  const { stop, cost, others, alone, working, backPrice, act }: Props = $props();

  // It stays as the driver left it, whatever changes beside it.
  // svelte-ignore state_referenced_locally
  let isOpen = $state(alone);

  const name = (evse: string, location?: string) => visible(network.nameOf(evse, location));
  const placeOf = (other: OtherStop) =>
    name(other.evse, other.location) === name(stop.evse, stop.location)
      ? $t('trip.sameSite', { evse: visible(other.evse.split('/')[1] ?? other.evse) })
      : name(other.evse, other.location);

  // What is replaced is taken back, and from its lead on that costs what a cancel does.
  const lateFee = $derived(cost?.cancelNow?.amount ? [`${$t('trip.back')}: ${backPrice}`] : []);

  async function replace({ evse, window, energyWh }: OtherStop): Promise<Reply | null> {
    const body = { trip: tripOf(stop), leg: numberOf(stop), legs: [{ evse, window, energyWh }] };
    // A refusal is shown above, with what can be had instead.
    return (await driver.request('replace', body)) ? { re: '', ok: true, code: 'OK' } : null;
  }
</script>

<details bind:open={isOpen}>
  <summary>{name(stop.evse, stop.location)}</summary>
  {#each cost?.more ?? [] as more (more.until)}
    {@const until = $when(more.until, 'hour')}
    <Choice
      label={$t('trip.longer', { time: until })}
      hint={$t('trip.longerCost', { price: money(more.atMost, $language) })}
      yes={$t('trip.yesLonger')}
      disabled={working}
      act={() =>
        act(
          () => driver.extend(stop.leg, more.until, more.energyWh),
          { key: 'trip.longerDone', until: more.until },
        )}
    />
  {:else}
    <p class="soft">{$t('trip.noLonger')}</p>
  {/each}
  {#if stop.state === 'CONFIRMED'}
    {#each others as other (other.evse)}
      <Choice
        label="{$t('trip.replace')}: {placeOf(other)}"
        hint={[$during(other.window.from, other.window.until), money(other.price, $language), ...lateFee]
          .join(' · ')}
        yes={$t('trip.yesReplace')}
        disabled={working}
        act={() =>
          act(() => replace(other), {
            key: 'trip.replaceDone', place: name(other.evse, other.location),
          })}
      />
    {/each}
    {#if !alone}
      <Choice
        label={$t('trip.back')}
        hint={backPrice}
        yes={$t('trip.yesBack')}
        disabled={working || cost?.cancelNow === undefined}
        act={() =>
          act(
            () => driver.ask('cancel', { trip: tripOf(stop), leg: numberOf(stop) }),
            { key: 'trip.backDone' },
          )}
      />
    {/if}
  {/if}
</details>

<style>
  details {
    border-top: 1px solid var(--faint);
  }

  summary {
    min-height: 44px;
    padding: 0.6rem 0;
    color: var(--accent);
    font-weight: 600;
    cursor: pointer;
  }

  p {
    padding: 0.3rem 0 0.6rem;
  }
</style>
