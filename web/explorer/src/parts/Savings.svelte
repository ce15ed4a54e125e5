<script lang="ts">
  import { integer, money, share, time } from '../../../shared/format';
  import { debtsIn, filled, nettings, saved, type Day } from '../numbers';
  import { language, t } from '../world';
  import Amount from './Amount.svelte';
  import DayChart from '../../../shared/ui/DayChart.svelte';

  interface Props {
    days: Day[];
  }
  const { days }: Props = $props();

  const isIn = (currency: string) => (each: Day['netting'][number]) =>
    each.owed.currency === currency;

  const percent = (part: number | null) => (part === null ? '—' : share(part, 1, $language));
</script>

{#each nettings(days) as all (all.owed.currency)}
  {@const currency = all.owed.currency}
  <section class="card" aria-labelledby="netting-{currency}">
    <h2 id="netting-{currency}">{$t('numbers.netting', { currency })}</h2>
    <p>
      {$t('numbers.nettingSum', {
        owed: money(all.owed, $language),
        debts: integer(all.debts, $language),
        paid: money(all.paid, $language),
        payments: integer(all.payments, $language),
        saved: percent(saved(all)),
      })}
    </p>
    <DayChart
      bars={filled(days, debtsIn(currency))}
      part={$t('numbers.paid')}
      rest={$t('numbers.saved')}
      show={(amount) => money({ amount: Math.round(amount), currency }, $language)}
    />
    <details>
      <summary>{$t('numbers.table')}</summary>
      <table class="folds">
        <thead>
          <tr>
            <th scope="col">{$t('numbers.day')}</th>
            <th scope="col" class="number">{$t('numbers.owed')}</th>
            <th scope="col" class="number">{$t('numbers.paid')}</th>
            <th scope="col" class="number">{$t('numbers.saved')}</th>
            <th scope="col" class="number">{$t('numbers.debts')}</th>
            <th scope="col" class="number">{$t('numbers.payments')}</th>
          </tr>
        </thead>
        <tbody>
          {#each [...days].reverse() as day (day.day)}
            {#each nettings([day]).filter(isIn(currency)) as each (each.owed.currency)}
              <tr>
                <td data-name={$t('numbers.day')}>{time(day.day, 'day', $language, 'UTC')}</td>
                <td data-name={$t('numbers.owed')} class="number"><Amount value={each.owed} /></td>
                <td data-name={$t('numbers.paid')} class="number"><Amount value={each.paid} /></td>
                <td data-name={$t('numbers.saved')} class="number">{percent(saved(each))}</td>
                <td data-name={$t('numbers.debts')} class="number">{each.debts}</td>
                <td data-name={$t('numbers.payments')} class="number">{each.payments}</td>
              </tr>
            {/each}
          {/each}
        </tbody>
      </table>
    </details>
  </section>
{/each}

<style>
  summary {
    margin-top: 0.5rem;
    color: var(--accent);
    cursor: pointer;
  }
</style>
