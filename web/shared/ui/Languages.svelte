<script lang="ts">
  import { chooseLanguage, language } from '../reader';
  import { t } from './texts';

  const all = [['en', 'EN'], ['pt-BR', 'PT']] as const;
</script>

<div role="group" aria-label={$t('language')}>
  {#each all as [tag, name] (tag)}
    <button
      type="button"
      lang={tag}
      aria-pressed={$language === tag}
      onclick={() => chooseLanguage(tag)}>{name}</button
    >
  {/each}
</div>

<style>
  div {
    display: flex;
  }

  button {
    min-width: 32px;
    min-height: 28px;
    padding: 0 0.4rem;
    border: 0;
    border-bottom: 2px solid transparent;
    background: none;
    color: var(--soft);
    font-size: 0.82rem;
    cursor: pointer;
  }

  button[aria-pressed='true'] {
    color: var(--ink);
    border-color: var(--accent);
    font-weight: 600;
  }

  @media (pointer: coarse) {
    button {
      min-width: 40px;
      min-height: 40px;
    }
  }
</style>
