<script lang="ts">
  // Every price and fee of a tariff.
  import { priceRows, type PriceRow, type Tariff } from '../prices';
  import { t } from '../prices.texts';
  import { language } from '../reader';

  interface Props {
    tariff: Tariff;
    /** False leaves out the fees that apply only to reservations. */
    reservation?: boolean;
  }
  const { tariff, reservation = true }: Props = $props();
  const { rows, schedule, notes } = $derived(priceRows(tariff, $language, reservation));
</script>

{#snippet list(shown: PriceRow[])}
  <dl>
    {#each shown as row, i (i)}
      <div>
        <dt>{row.name} {#if row.detail}<small class="soft">{row.detail}</small>{/if}</dt>
        <dd class="number">{row.price}</dd>
      </div>
    {/each}
  </dl>
{/snippet}

<div class="prices">
  {@render list(rows)}
  {#if schedule.length > 0}
    <details>
      <summary>{t.in($language)('schedule')}</summary>
      {@render list(schedule)}
    </details>
  {/if}
  {#if notes.length > 0}<p><small class="soft">{notes.join(' ')}</small></p>{/if}
</div>

<style>
  dl,
  dd {
    margin: 0;
  }

  dl > div {
    display: flex;
    justify-content: space-between;
    gap: 1rem;
    padding: 0.3rem 0;
  }

  dl > div + div {
    border-top: 1px solid var(--faint);
  }

  dd {
    font-weight: 600;
  }

  small {
    display: block;
    line-height: 1.3;
  }
</style>
