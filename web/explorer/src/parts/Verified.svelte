<script lang="ts">
  // How far this browser has verified the log.
  import ShieldCheck from '@lucide/svelte/icons/shield-check';
  import { integer } from '../../../shared/format';
  import { trust } from '../trust';
  import { language, t } from '../world';
  import Heads from './Heads.svelte';
</script>

{#if !$trust.difference && $trust.size > 0}
  <p>
    <ShieldCheck aria-hidden="true" />
    {$t('trust.size', { size: integer($trust.size, $language) })}
    <Heads />
  </p>
{/if}
