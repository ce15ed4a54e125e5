<script lang="ts">
  // What a company should know before it joins a network or lets another company in.
  import { t } from './network.texts';

  /** `isAlone`: whether the network has one member so far. */
  const { isAlone }: { isAlone: boolean } = $props();
</script>

{#if isAlone}<p class="note"><strong>{$t('second.title')}</strong> {$t('second')}</p>{/if}
<p class="note"><strong>{$t('competition.title')}</strong> {$t('competition')}</p>
