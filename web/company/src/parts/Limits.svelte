<script lang="ts">
  import { decimalDigits, exponent, share } from '../../../shared/format';
  import type { Facts, Limit } from '../answers';
  import { isReached } from '../matters';
  import { readPrice } from '../tariffs/draft';
  import { cash, control, language, named, t } from '../world';
  import Action from './Action.svelte';

  interface Props { facts: Facts; limits: Limit[] }
  const { facts, limits }: Props = $props();

  const self = $derived(facts.signIn.company);
  const others = $derived(facts.network.members.filter((each) => each !== self));
  const mine = $derived(limits.filter((each) => each.creditor === self));
  const theirs = $derived(limits.filter((each) => each.debtor === self));

  let debtor = $state('');
  let amount = $state('');
  let currency = $state('BRL');
  const chosen = $derived(debtor === '' ? (others[0] ?? '') : debtor);

  /** In minor units; null when it is no amount of the currency. */
  const limit = $derived.by(() => {
    const micros = readPrice(amount);
    const unit = 10 ** (6 - exponent(currency));
    return micros === null || micros % unit !== 0 ? null : micros / unit;
  });
  const typed = (each: Limit) =>
    decimalDigits(each.limit.amount, exponent(each.limit.currency));
</script>

{#snippet bar(each: Limit)}
  <div class="bar" class:near={each.near} aria-hidden="true">
    <span
      style:width="{Math.min(100, each.limit.amount === 0
        ? 100 : (each.owed.amount / each.limit.amount) * 100)}%"
    ></span>
  </div>
  <p class="small">
    {$t('limit.used', { owed: $cash(each.owed), limit: $cash(each.limit) })}
    {#if each.limit.amount > 0}({share(each.owed.amount, each.limit.amount, $language)}){/if}
    {#if each.near}<strong class="bad">{$t(isReached(each) ? 'limit.reached' : 'limit.near')}</strong>{/if}
  </p>
{/snippet}

<section class="card">
  <h2>{$t('limit.title')}</h2>
  <ul class="rows">
    {#each mine as each (`${each.debtor} ${each.limit.currency}`)}
      <li>
        <p>{$t('limit.ofOther', { company: $named(each.debtor) })}</p>
        {@render bar(each)}
        <div class="deeds">
          <Action
            label={$t('limit.end')}
            meaning={$t('limit.endMeans', { company: $named(each.debtor) })}
            needs="money"
            act={() => control.submit(
              'SetCreditLimit', { debtor: each.debtor, currency: each.limit.currency })}
          />
        </div>
      </li>
    {/each}
    {#each theirs as each (`${each.creditor} ${each.limit.currency}`)}
      <li>
        <p>{$t('limit.ofOwn', { company: $named(each.creditor) })}</p>
        {@render bar(each)}
      </li>
    {/each}
  </ul>
  {#if mine.length === 0}<p class="soft">{$t('limit.none')}</p>{/if}
  {#if others.length > 0}
    <div class="deeds">
      <Action
        label={$t('limit.set')}
        meaning={$t('limit.setMeans')}
        needs="money"
        ready={limit !== null}
        act={() => control.submit('SetCreditLimit', { debtor: chosen, currency, limit })}
      >
        <div class="fields">
          <label class="field"
            ><span>{$t('company')}</span><select
              value={chosen}
              onchange={(event) => {
                debtor = event.currentTarget.value;
                const known = mine.find((each) => each.debtor === debtor);
                if (known) {
                  [amount, currency] = [typed(known), known.limit.currency];
                }
              }}
            >
              {#each others as each (each)}<option value={each}>{$named(each)}</option>{/each}
            </select></label
          >
          <label class="field"
            ><span>{$t('limit.amount')}</span><input
              inputmode="decimal"
              size="10"
              bind:value={amount}
              aria-invalid={amount !== '' && limit === null}
            /></label
          >
          <label class="field"
            ><span>{$t('limit.currency')}</span><input
              size="4"
              maxlength="3"
              value={currency}
              oninput={(event) => (currency = event.currentTarget.value.toUpperCase())}
            /></label
          >
        </div>
      </Action>
    </div>
  {/if}
</section>

<style>
  .bar {
    height: 6px;
    margin: 0.35rem 0;
    border-radius: 3px;
    background: var(--faint);
    overflow: hidden;
  }

  .bar span {
    display: block;
    height: 100%;
    background: var(--accent);
  }

  .near span {
    background: var(--bad);
  }
</style>
