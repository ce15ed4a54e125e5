<script lang="ts">
  import { isRefused, type Outcome } from '../api';
  import { t } from '../world';
  import State from './State.svelte';

  interface Props {
    outcome: Outcome;
  }
  const { outcome }: Props = $props();
  const refused = $derived(isRefused({ outcome }));
</script>

<State
  state={refused ? 'REFUSED' : 'ACCEPTED'}
  text={$t(refused ? 'outcome.refused' : 'outcome.accepted')}
/>
