<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import CdrList from '../parts/CdrList.svelte';
  import { t } from '../world';

  const { disputed = false }: { disputed?: boolean } = $props();

  const title = $derived($t(disputed ? 'nav.disputes' : 'cdrs.title'));
</script>

<PageHeader {title} subtitle={$t(disputed ? 'disputes.lead' : 'cdrs.lead')} />
<section class="card">
  <CdrList
    filter={disputed ? { disputed } : {}}
    label={title}
    empty={$t(disputed ? 'disputes.none' : 'cdrs.none')}
  />
</section>
