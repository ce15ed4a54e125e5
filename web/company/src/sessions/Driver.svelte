<script lang="ts">
  // An own driver by name, and any other driver by company.
  import { visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { facts, named } from '../world';
  import type { Row } from './history';
  import { t } from './sessions.texts';

  const { row }: { row: Row } = $props();
</script>

{#if row.driver}
  <a href={link(['drivers', row.driver])}>{visible(row.driverName ?? row.driver)}</a>
{:else if row.emsp === null}
  {$t('driver.none')}
{:else if row.emsp !== $facts?.signIn.company}
  {$t('driver.of', { company: $named(row.emsp) })}
{:else if typeof row.card !== 'number'}
  {$t('driver.unknown')}
{/if}
{#if typeof row.card === 'number'}
  <span class="soft small">{$t('driver.card', { number: row.card })}</span>
{/if}
