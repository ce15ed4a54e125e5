<script lang="ts">
  // Shown on every page: after a break, the signatures alone do not prove that this is the log.
  import { integer } from '../../../shared/format';
  import type { Network } from '../records';
  import { link } from '../../../shared/router';
  import { language, nameOf, t } from '../world';

  interface Props {
    recoveries: Network['recoveries'];
  }
  const { recoveries }: Props = $props();

  const names = (companies: string[]) => companies.map((each) => $nameOf(each)).join(', ');
</script>

{#each recoveries.filter((each) => each.kind !== 'RESUME') as each (each.height)}
  <p class="break" role="note">
    <strong>{$t('recovery.break', { height: integer(each.height, $language) })}</strong>
    {$t('recovery.signed', {
      participants: names(each.participants),
      previous: integer(each.height - 1, $language),
    })}
    {#if each.removed.length > 0}{$t('recovery.removed', { removed: names(each.removed) })}{/if}
    {$t('recovery.confirm')}
    <a href={link(['blocks', each.height])}>{$t('recovery.show')}</a>
  </p>
{/each}

<style>
  .break {
    padding: 0.5rem 0.9rem;
    border: 2px solid var(--wait);
    border-radius: 6px;
    background: var(--wait-wash);
  }

  a {
    text-decoration: underline;
  }
</style>
