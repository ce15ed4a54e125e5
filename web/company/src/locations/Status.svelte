<script lang="ts">
  import Badge from '../../../shared/ui/Badge.svelte';
  import { toneOf } from './status';
  import { statusText } from './status.texts';

  const { status }: { status: string } = $props();
</script>

<Badge text={$statusText(status)} tone={toneOf(status)} />
