<script lang="ts">
  // The values with which the node starts a handshake.
  import { t } from './forms.texts';

  let { url = $bindable(), token = $bindable() }: { url: string; token: string } = $props();
</script>

<div class="grid" style:--column="16rem">
  <label class="field">
    <span>{$t('start.url')}</span>
    <input type="url" required placeholder="https://backend.example/ocpi/versions" bind:value={url} />
  </label>
  <label class="field">
    <span>{$t('start.token')}</span>
    <input required autocomplete="off" autocapitalize="none" spellcheck="false" bind:value={token} />
  </label>
</div>
