<script lang="ts">
  // The company's private roaming agreements, and the rebates that follow from them.
  import { resource } from '../../../../shared/resource.svelte';
  import Loaded from '../../../../shared/ui/Loaded.svelte';
  import type { Facts } from '../../answers';
  import { control, may, named } from '../../world';
  import AgreementItem from './AgreementItem.svelte';
  import { t } from './agreements.texts';
  import Propose from './Propose.svelte';
  import RebateItem from './RebateItem.svelte';

  const { facts }: { facts: Facts } = $props();

  const self = $derived(facts.signIn.company);
  const others = $derived(facts.network.members.filter((each) => each !== self));
  const isAllowed = $derived($may('money'));
  const list = resource(
    async (signal) => (isAllowed ? control.get('/agreements', signal) : null), 5_000);
</script>

<Loaded from={list}>
  {#snippet children(all)}
    {#if all === null}
      <p class="card">{$t('needsRole')}</p>
    {:else}
      {#each all.unreachable as company (company)}
        <p class="note">{$t('unreachable', { company: $named(company) })}</p>
      {/each}
      <section class="card stack" aria-labelledby="agreements">
        <div class="actions spread">
          <h2 id="agreements">{$t('agreements')}</h2>
          {#if others.length > 0}<Propose {self} {others} changed={list.refresh} />{/if}
        </div>
        <p class="soft">{$t('hint')}</p>
        <ul class="rows">
          {#each all.agreements as agreement (agreement.id)}
            <AgreementItem {agreement} {self} changed={list.refresh} />
          {:else}
            <li class="soft">{$t('none')}</li>
          {/each}
        </ul>
      </section>
      {#if all.rebates.length > 0}
        <section class="card stack" aria-labelledby="rebates">
          <h2 id="rebates">{$t('rebates')}</h2>
          <p class="soft">{$t('rebates.hint')}</p>
          <ul class="rows">
            {#each all.rebates as rebate (rebate.reference)}
              <RebateItem {rebate} {self} changed={list.refresh} />
            {/each}
          </ul>
        </section>
      {/if}
    {/if}
  {/snippet}
</Loaded>
