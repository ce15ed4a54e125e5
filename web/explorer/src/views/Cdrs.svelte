<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { isVisitor } from '../access';
  import CdrList from '../parts/CdrList.svelte';
  import Withheld from '../parts/Withheld.svelte';
  import { live, t } from '../world';

  const { disputed = false }: { disputed?: boolean } = $props();

  const title = $derived($t(disputed ? 'nav.disputes' : 'cdrs.title'));
</script>

<PageHeader {title} subtitle={$t(disputed ? 'disputes.lead' : 'cdrs.lead')} />
{#if isVisitor($live.network)}<Withheld more={$t('withheld.cdrs')} />{/if}
<section class="card">
  <CdrList
    filter={disputed ? { disputed } : {}}
    label={title}
    empty={$t(disputed ? 'disputes.none' : 'cdrs.none')}
  />
</section>
