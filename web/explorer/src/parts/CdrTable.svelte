<script lang="ts">
  import { energy } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import type { Cdr } from '../api';
  import { cdrStatus } from '../bill';
  import { language, nameOf, t } from '../world';
  import Company from './Company.svelte';
  import Owed from './Owed.svelte';
  import State from './State.svelte';
  import Time from './Time.svelte';

  const { cdrs, label }: { cdrs: readonly Cdr[]; label: string } = $props();
</script>

<table class="folds" aria-label={label}>
  <thead>
    <tr>
      <th scope="col">{$t('bill.where')}</th>
      <th scope="col">{$t('trip.window')}</th>
      <th scope="col">{$t('bill.payer')}</th>
      <th scope="col">{$t('bill.payee')}</th>
      <th scope="col" class="number">{$t('trip.energy')}</th>
      <th scope="col" class="number">{$t('settlement.amount')}</th>
      <th scope="col">{$t('trip.state')}</th>
    </tr>
  </thead>
  <tbody>
    {#each cdrs as cdr (`${cdr.id} ${cdr.issuedAt}`)}
      <tr>
        <td data-name={$t('bill.where')}>
          <a href={link(['bills', cdr.id])}>{$nameOf(cdr.evse)}</a>
        </td>
        <td data-name={$t('trip.window')}><Time value={cdr.period.from} form="minute" /></td>
        <td data-name={$t('bill.payer')}><Company id={cdr.home} /></td>
        <td data-name={$t('bill.payee')}><Company id={cdr.owner} /></td>
        <td data-name={$t('trip.energy')} class="number">{energy(cdr.energyWh, $language)}</td>
        <td data-name={$t('settlement.amount')} class="number"><Owed charge={cdr} /></td>
        <td data-name={$t('trip.state')}><State state={cdrStatus(cdr)} /></td>
      </tr>
    {/each}
  </tbody>
</table>
