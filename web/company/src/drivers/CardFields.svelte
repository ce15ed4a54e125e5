<script lang="ts">
  import { cardPattern } from './api';
  import { t } from './drivers.texts';

  interface Props { card: { id: string; label: string }; required: boolean }
  let { card = $bindable(), required }: Props = $props();
</script>

<div class="grid" style:--column="12rem">
  <label class="field">
    <span>{$t('card.id')}</span>
    <input
      {required}
      pattern={cardPattern}
      autocomplete="off"
      spellcheck="false"
      bind:value={card.id}
    />
    <small>{$t('card.id.hint')}</small>
  </label>
  <label class="field">
    <span>{$t('card.label')}</span>
    <input maxlength="60" bind:value={card.label} />
    <small>{$t('card.label.hint')}</small>
  </label>
</div>
