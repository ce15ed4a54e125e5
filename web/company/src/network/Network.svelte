<script lang="ts">
  import { address } from '../../../shared/router';
  import Navigation from '../../../shared/ui/Navigation.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import type { Facts } from '../answers';
  import Admission from './Admission.svelte';
  import Members from './Members.svelte';
  import { t } from './network.texts';
  import Rules from './Rules.svelte';
  import Votes from './Votes.svelte';

  const { facts }: { facts: Facts } = $props();

  const tabs = ['members', 'votes', 'rules'] as const;
  const tab = $derived(tabs.find((each) => each === $address.parts[1]) ?? 'members');
  const { proposals, candidates, upgrade, self } = $derived(facts.network);
  // A vote for a new edition is listed as the upgrade.
  const proposedRules = $derived(
    (facts.rules?.asked ?? []).filter((each) => each.rules.edition === facts.rules?.rules.edition));
  const awaited = $derived(candidates.length + [
    ...proposals.filter((each) => each.votesNeeded > 0 && !each.approved),
    ...proposedRules,
    ...(typeof upgrade?.next === 'number' ? [upgrade] : []),
  ].filter((each) => !each.votes.includes(self)).length);
  const items = $derived(tabs.map((each) => ({
    href: `#/network/${each}`, label: $t(`tab.${each}`), isCurrent: each === tab,
    count: each === 'votes' ? awaited : 0,
  })));
</script>

<PageHeader title={$t('title')} subtitle={$t('subtitle')} />
{#if facts.rules === null}
  <p class="card">{$t('noNetwork')} <code>tomada network status</code></p>
  <Admission isAlone={false} />
{:else}
  <Navigation {items} label={$t('title')} />
  {#if tab === 'votes'}<Votes network={facts.network} rules={facts.rules} {proposedRules} />
  {:else if tab === 'rules'}<Rules current={facts.rules} />
  {:else}<Members {facts} />{/if}
{/if}
