<script lang="ts">
  import type { Money, Statistics } from '../api';
  import { paths } from '../api';
  import { energy, integer, money, share } from '../../../shared/format';
  import { stateName } from '../i18n/translate';
  import { keys } from '../lists';
  import { load } from '../load.svelte';
  import { energyOf, filled, revenueIn, totals, unusedOf, useOf, waitingOf } from '../numbers';
  import Amount from '../parts/Amount.svelte';
  import Company from '../parts/Company.svelte';
  import DayChart from '../../../shared/ui/DayChart.svelte';
  import Download from '../parts/Download.svelte';
  import Meter from '../parts/Meter.svelte';
  import Savings from '../parts/Savings.svelte';
  import Shell from '../parts/Shell.svelte';
  import { api, language, t } from '../world';

  const year = 365;
  /** The uptime that 23 CFR 680.116 asks for. */
  const uptimeAim = 0.97;
  let days = $state(30);

  const loaded = load(
    () => keys.statistics(days),
    (signal) => api.statistics(days, signal),
  );

  const all = (sums: Money[]) =>
    sums.map((each) => money(each, $language)).join(' + ') || '—';

  const up = (each: Statistics['uptime'][number]) =>
    each.offeredMs === 0 ? 1 : (each.offeredMs - each.outageMs) / each.offeredMs;

  const percent = (part: number) =>
    new Intl.NumberFormat($language, { style: 'percent', maximumFractionDigits: 2 }).format(part);
  const count = (n: number) => integer(n, $language);
</script>

<div class="stack">
  <div class="row spread">
    <p class="soft">{$t('proven.none')}</p>
    <div class="row">
      <label
        ><span class="hidden">{$t('numbers.span')}</span>
        <select class="button" bind:value={days}>
          <option value={7}>{$t('numbers.days', { n: 7 })}</option>
          <option value={30}>{$t('numbers.days', { n: 30 })}</option>
          <option value={year}>{$t('numbers.year')}</option>
        </select></label
      >
      <Download path={paths.statisticsCsv(days)}>{$t('numbers.csv')}</Download>
      <Download path={paths.statistics(days)} name="statistics.json">{$t('numbers.json')}</Download>
    </div>
  </div>
  <Shell from={loaded}>
    {#snippet children(statistics)}
      {@const sum = totals(statistics)}
      {#if statistics.countedFrom}
        <p class="soft">{$t('numbers.from', { height: statistics.countedFrom })}</p>
      {/if}
      <section class="card">
        <dl class="figures">
          <div>
            <dt>{$t('numbers.energy')}</dt>
            <dd>{energy(sum.energyWh, $language)}</dd>
            <dd class="note">
              {$t('numbers.sessions', { n: integer(sum.sessions, $language) })}
            </dd>
          </div>
          <div>
            <dt>{$t('numbers.revenue')}</dt>
            <dd>{all(sum.revenue)}</dd>
          </div>
          <div>
            <dt>{$t('numbers.roaming')}</dt>
            <dd>{sum.energyWh === 0 ? '—' : share(sum.roamingWh, sum.energyWh, $language)}</dd>
            <dd class="note">{$t('numbers.roamingNote')}</dd>
          </div>
          <div>
            <dt>{$t('numbers.use')}</dt>
            <dd>{sum.utilisation === null ? '—' : share(sum.utilisation, 1, $language)}</dd>
            <dd class="note">{$t('numbers.useNote')}</dd>
          </div>
          <div>
            <dt>{$t('numbers.trips')}</dt>
            <dd>{integer(sum.confirmed, $language)}</dd>
            <dd class="note">
              {$t('numbers.tripsNote', { asked: count(sum.asked), waited: count(sum.waited) })}
            </dd>
          </div>
          <div>
            <dt>{$t('numbers.unused')}</dt>
            <dd>{integer(sum.unused, $language)}</dd>
            <dd class="note">{$t('numbers.unusedNote', { broken: sum.broken })}</dd>
          </div>
        </dl>
      </section>
      <div class="charts">
        <DayChart
          title={$t('numbers.byDay')}
          bars={filled(statistics.days, energyOf)}
          whole={$t('numbers.energy')}
          part={$t('numbers.others')}
          rest={$t('numbers.own')}
          show={(wh: number) => energy(wh, $language)}
        />
        {#each sum.revenue as { currency } (currency)}
          <DayChart
            title={$t('numbers.revenueByDay', { currency })}
            bars={filled(statistics.days, revenueIn(currency))}
            whole={$t('numbers.revenue')}
            part={$t('numbers.others')}
            rest={$t('numbers.own')}
            show={(amount: number) => money({ amount, currency }, $language)}
          />
        {/each}
        <DayChart
          title={$t('numbers.useByDay')}
          bars={filled(statistics.days, useOf(sum.evses))}
          whole={$t('numbers.use')}
          show={(part: number) => percent(part / 10_000)}
        />
        <DayChart
          title={$t('numbers.unusedByDay')}
          bars={filled(statistics.days, unusedOf)}
          whole={$t('numbers.unused')}
          part={$t('numbers.broken')}
          show={count}
        />
        <DayChart
          title={$t('numbers.waitingByDay')}
          bars={filled(statistics.days, waitingOf)}
          whole={$t('numbers.waited')}
          part={$t('numbers.served')}
          show={count}
        />
        <section class="card" aria-labelledby="refusals">
          <h2 id="refusals">{$t('numbers.refusals')}</h2>
          {#if sum.refusals.length > 0}
            <table>
              <thead>
                <tr>
                  <th scope="col">{$t('numbers.cause')}</th>
                  <th scope="col" class="number">{$t('numbers.count')}</th>
                </tr>
              </thead>
              <tbody>
                {#each sum.refusals as refusal (refusal.cause)}
                  <tr>
                    <td class="wide">
                      {stateName($language, refusal.cause)}
                      <Meter share={refusal.count / (sum.refusals[0]?.count ?? 1)} />
                    </td>
                    <td class="number">{count(refusal.count)}</td>
                  </tr>
                {/each}
              </tbody>
            </table>
          {:else}
            <p class="soft">{$t('numbers.none')}</p>
          {/if}
        </section>
      </div>
      <Savings days={statistics.days} />
      {#if statistics.uptime.length > 0}
        <section class="card" aria-labelledby="uptime">
          <h2 id="uptime">{$t('numbers.uptime')}</h2>
          <table class="folds">
            <thead>
              <tr>
                <th scope="col">{$t('nav.companies')}</th>
                <th scope="col" class="number">{$t('numbers.points')}</th>
                <th scope="col" class="third">{$t('numbers.up')}</th>
                <th scope="col" class="number">{$t('numbers.below')}</th>
                <th scope="col" class="number">{$t('numbers.revenue')}</th>
              </tr>
            </thead>
            <tbody>
              {#each statistics.uptime as each (each.company)}
                <tr>
                  <td data-name={$t('nav.companies')}><Company id={each.company} /></td>
                  <td data-name={$t('numbers.points')} class="number">{each.evses}</td>
                  <td data-name={$t('numbers.up')}>
                    {percent(up(each))}<Meter share={up(each)} aim={uptimeAim} />
                  </td>
                  <td data-name={$t('numbers.below')} class="number">{each.belowTarget}</td>
                  <td data-name={$t('numbers.revenue')} class="number">
                    {#each sum.revenueOf(each.company) as earned (earned.currency)}
                      <div><Amount value={earned} /></div>
                    {:else}<Amount value={null} />{/each}
                  </td>
                </tr>
              {/each}
            </tbody>
          </table>
          <p class="soft small">{$t('numbers.uptimeNote')}</p>
        </section>
      {/if}
    {/snippet}
  </Shell>
  <section class="card" aria-labelledby="transactions">
    <h2 id="transactions">{$t('numbers.transactions')}</h2>
    <p class="row">
      <Download path={paths.transactions('csv')}>{$t('numbers.csv')}</Download>
      <Download path={paths.transactions('jsonl')}>{$t('numbers.jsonl')}</Download>
      <Download path={paths.transactions('parquet')}>Parquet</Download>
    </p>
  </section>
</div>

<style>
  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
    gap: 1rem 1.4rem;
    margin: 0;
  }

  dt,
  .note {
    font-size: 0.8rem;
    color: var(--soft);
  }

  dd {
    margin: 0;
  }

  dd:first-of-type {
    font-size: 1.4rem;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }

  .charts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    gap: 1rem;
  }

  .wide {
    width: 100%;
  }

  .third {
    width: 33%;
  }

  @media (max-width: 560px) {
    .figures {
      grid-template-columns: 1fr 1fr;
      gap: 0.8rem 1rem;
    }

    dd:first-of-type {
      font-size: 1.15rem;
    }
  }
</style>
