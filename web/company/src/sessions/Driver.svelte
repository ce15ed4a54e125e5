<script lang="ts">
  // An own driver by name, and any other driver by company.
  import { visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { connectionLink } from '../ocpi/api';
  import { t as managed } from '../ocpi/managed.texts';
  import { connectionIn, isGuest, partyIn } from '../ocpi/model';
  import { partyLink } from '../partners/api';
  import { facts, named } from '../world';
  import type { Row } from './history';
  import { t } from './sessions.texts';

  const { row }: { row: Row } = $props();

  const backend = $derived(connectionIn(row.driver));
  const party = $derived(partyIn(row.driver));
  const kind = $derived(isGuest(row.driver, $facts?.ocpi?.connections) ? 'guest' : 'driver');
</script>

{#if backend && party}
  <a href={partyLink(backend, party)}>{$managed('partner', { party, name: visible(backend) })}</a>
{:else if backend}
  <a href={connectionLink(backend)}>{$managed(kind, { name: visible(backend) })}</a>
{:else if row.driver}
  <a href={link(['drivers', row.driver])}>{visible(row.driverName ?? row.driver)}</a>
{:else if row.emsp === null && typeof row.card !== 'number'}
  {$t('driver.none')}
{:else if row.emsp !== null && row.emsp !== $facts?.signIn.company}
  {$t('driver.of', { company: $named(row.emsp) })}
{:else if typeof row.card !== 'number'}
  {$t('driver.unknown')}
{/if}
{#if typeof row.card === 'number'}
  <span class="soft small">{$t('driver.card', { number: visible(row.cardName ?? String(row.card)) })}</span>
{/if}

<style>
  /* Next to other text, color alone does not show a link. */
  a:not(:last-child) {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
