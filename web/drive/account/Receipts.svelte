<script lang="ts">
  // Everything below #/receipts: one month, or one receipt.
  import { address } from '../../shared/router';
  import Month from './Month.svelte';
  import Receipt from './Receipt.svelte';

  // A CDR's id has a third part, the attempt, which does not select another receipt.
  const id = $derived($address.parts.slice(1).join('/').split('/').slice(0, 2).join('/'));
</script>

{#if id === ''}<Month />{:else}{#key id}<Receipt {id} />{/key}{/if}
