<script lang="ts">
  // Every price and fee of a tariff.
  import { priceRows, type Tariff } from '../prices';
  import { language } from '../reader';

  interface Props {
    tariff: Tariff;
    /** False leaves out the fees that apply only to reservations. */
    reservation?: boolean;
  }
  const { tariff, reservation = true }: Props = $props();
  const { rows, notes } = $derived(priceRows(tariff, $language, reservation));
</script>

<div class="prices">
  <dl>
    {#each rows as row, i (i)}
      <div>
        <dt>{row.name} {#if row.detail}<small class="soft">{row.detail}</small>{/if}</dt>
        <dd class="number">{row.price}</dd>
      </div>
    {/each}
  </dl>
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
