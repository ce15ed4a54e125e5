<script lang="ts">
  // The mark of a company that is proven to have contradicted itself; it leads to the proof.
  import type { Evidence } from '../api';
  import { link } from '../../../shared/router';
  import { t } from '../world';
  import Badge from '../../../shared/ui/Badge.svelte';

  interface Props {
    evidence: Evidence | undefined;
  }
  const { evidence }: Props = $props();
</script>

{#if evidence}
  <a href={link(['evidence', evidence.id])}><Badge tone="bad" text={$t('company.faulty')} /></a>
{/if}
