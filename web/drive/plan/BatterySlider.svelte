<script lang="ts">
  import { percent } from '../trips/format';

  interface Props {
    label: string;
    /** In percent. */
    max: number;
    permille: number;
  }
  let { label, max, permille = $bindable() }: Props = $props();
</script>

<label class="field">
  <span class="row spread">{label} <b>{percent(permille)}</b></span>
  <input
    type="range"
    min="1"
    {max}
    bind:value={() => permille / 10, (value) => (permille = value * 10)}
  />
</label>

<style>
  input {
    width: 100%;
    height: 28px;
    margin: 0;
  }
</style>
