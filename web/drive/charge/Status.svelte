<script lang="ts">
  // The status of one EVSE, or the summary of several.
  import { language } from '../../shared/reader';
  import { statusName, statusTone } from '../../shared/station';
  import Badge from '../../shared/ui/Badge.svelte';
  import { t } from './find.texts';
  import { summarize } from './search';

  const { statuses }: { statuses: string[] } = $props();

  const { status, available, total } = $derived(summarize(statuses));
  const text = $derived.by(() => {
    if (status === 'CHECKING') {
      return $t('checking');
    }
    return available > 0 && total > 1
      ? $t('availableOf', { n: available, total })
      : statusName(status, $language);
  });
</script>

<Badge {text} tone={statusTone(status)} />
