<script lang="ts">
  // A price list as a form that says what drivers would pay before anything is published.
  import { onDestroy } from 'svelte';
  import { energy, unitPrice, visible } from '../../../shared/format';
  import type { Estimate, Restrictions } from '../answers';
  import type { Key } from '../i18n/en';
  import { fieldsOf, readPrice, typed, withPrices, type Listed } from '../prices';
  import { cash, control, language, may, t } from '../world';
  import Action from './Action.svelte';

  interface Props { list: Listed; zone: string; plugs: number }
  const { list, zone, plugs }: Props = $props();

  const units: Record<string, Key> = {
    ENERGY: 'price.ENERGY', TIME: 'price.TIME', FLAT: 'price.FLAT',
    PARKING_TIME: 'price.PARKING_TIME',
  };
  /** While somebody types the node is not asked for each letter. */
  const pauseMs = 250;

  const fields = $derived(fieldsOf(list.body));
  const published = $derived(fields.map((each) => typed(each.priceMicros, $language)));
  let edited = $state<string[] | null>(null);
  const texts = $derived(edited ?? published);
  const micros = $derived(texts.map(readPrice));
  const next = $derived(
    micros.every((each) => each !== null) ? withPrices(list, micros) : null);
  const isChanged = $derived(micros.some((each, i) => each !== fields[i]?.priceMicros));
  const isAtTimes = $derived(fields.some((each) => each.restrictions !== null));
  let start = $state('');

  /** What was computed, and for what: a new price is published by its own estimate alone. */
  let known = $state.raw<{ of: string; now: Estimate; then: Estimate } | null>(null);
  let problem = $state('');
  const asked = $derived(next === null ? null : JSON.stringify([next, start, list]));
  const estimate = $derived(known !== null && known.of === asked ? known : null);

  let timer: ReturnType<typeof setTimeout> | undefined;
  onDestroy(() => clearTimeout(timer));
  $effect(() => {
    const of = asked;
    const lists = [list, next] as const;
    const at = start;
    clearTimeout(timer);
    if (of !== null && lists[1] !== null && known?.of !== of) {
      const wanted = lists[1];
      timer = setTimeout(() => void read(of, wanted, at), pauseMs);
    }
  });

  async function read(of: string, wanted: Listed, at: string) {
    try {
      const [now, then] = await Promise.all([
        control.estimate(list, zone, at), control.estimate(wanted, zone, at),
      ]);
      if (of === asked) {
        known = { of, now, then };
        problem = '';
      }
    } catch (cause) {
      problem = visible(cause instanceof Error ? cause.message : String(cause));
    }
  }

  const currency = $derived(list.body.tariff.currency);
  const condition = $derived((only: Restrictions | null) =>
    only === null
      ? ''
      : Object.entries(only)
          .filter(([, value]) => !Array.isArray(value) || value.length > 0)
          .map(([name, value]) =>
            name === 'startTime' ? $t('price.from', { time: visible(String(value)) })
            : name === 'endTime' ? $t('price.until', { time: visible(String(value)) })
            : visible(`${name} ${String(value)}`))
          .join(', '));

  async function publish() {
    if (next !== null) {
      await control.submit(next.kind, next.body);
      edited = null;
    }
  }
</script>

<section class="card" aria-label={visible(list.body.id)}>
  <div class="row spread">
    <h2 class="name">{visible(list.body.id.split('/')[1] ?? list.body.id)}</h2>
    <span class="soft small">{$t(plugs === 1 ? 'prices.plug' : 'prices.plugs', { n: plugs })}</span>
  </div>
  <div class="fields">
    {#each fields as field, i (`${field.element} ${field.component}`)}
      {@const unit = units[field.type]}
      <label class="field"
        ><span
          >{unit ? $t(unit, { currency: visible(currency) }) : visible(field.type)}
          {condition(field.restrictions)}</span
        ><input
          inputmode="decimal"
          size="10"
          value={texts[i]}
          readonly={!$may('operate')}
          aria-invalid={micros[i] === null}
          oninput={(event) => (edited = texts.with(i, event.currentTarget.value))}
        /></label
      >
    {/each}
    {#if isAtTimes}
      <label class="field"
        ><span>{$t('prices.start', { zone: visible(zone) })}</span><input
          type="datetime-local"
          bind:value={start}
        /></label
      >
    {/if}
  </div>
  {#if next === null}<p class="note bad" role="status">{$t('prices.wrong')}</p>{/if}
  {#if problem !== ''}<p class="note bad" role="alert">{problem}</p>{/if}
  {#if known}
    <h3 class="soft">{$t('prices.pays')}</h3>
    <dl class:stale={estimate === null} aria-live="polite">
      {#each known.then.charges as each, i (`${each.energyWh} ${each.minutes}`)}
        {@const before = known.now.charges[i]?.total}
        <div>
          <dt>
            {$t('prices.charge', { energy: energy(each.energyWh, $language), n: each.minutes })}
          </dt>
          <dd>
            {$cash(each.total)}
            {#if before && before.amount !== each.total.amount}
              <span class="before">{$t('prices.before', { amount: $cash(before) })}</span>
            {/if}
          </dd>
        </div>
      {/each}
    </dl>
    {#if estimate?.then.unusual && isChanged}
      {@const { micros: price, usualMicros: usual } = estimate.then.unusual}
      <p class="note">
        {$t('prices.unusual', {
          price: unitPrice(price, currency, $language), usual: unitPrice(usual, currency, $language),
        })}
      </p>
    {/if}
  {/if}
  {#if isChanged}
    <div class="deeds">
      <Action
        label={$t('prices.publish')}
        meaning={$t('prices.means', { n: plugs })}
        needs="operate"
        ready={estimate !== null}
        act={publish}
        primary
      />
      <button type="button" class="button" onclick={() => (edited = null)}
        >{$t('form.reset')}</button
      >
    </div>
  {/if}
</section>

<style>
  h3 {
    margin: 0.9rem 0 0.3rem;
    font-size: 0.86rem;
    font-weight: 500;
  }

  .fields {
    margin-top: 0.5rem;
  }

  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem 2.2rem;
    margin: 0;
  }

  .stale {
    opacity: 0.5;
  }

  dt {
    font-size: 0.86rem;
    color: var(--soft);
  }

  dd {
    margin: 0;
    font-size: 1.3rem;
  }

  .before {
    font-size: 0.86rem;
    color: var(--soft);
  }

  .note {
    margin-top: 0.7rem;
  }
</style>
