<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Copy from '@lucide/svelte/icons/copy';
  import { t } from './texts';

  interface Props {
    value: string;
    /** What is copied, for the button's accessible name. */
    what: string;
    /** Shows a full button instead of only an icon. */
    labeled?: boolean;
  }
  const { value, what, labeled = false }: Props = $props();

  let isCopied = $state(false);
  const name = $derived(isCopied ? $t('copied') : $t('copy.what', { what }));

  async function copy({ currentTarget }: MouseEvent) {
    try {
      await navigator.clipboard.writeText(value);
    } catch {
      // Plain HTTP has no clipboard API. The field is next to the button, which may be in a dialog.
      const area = Object.assign(document.createElement('textarea'), { value, className: 'hidden' });
      (currentTarget as HTMLElement).after(area);
      area.select();
      // eslint-disable-next-line @typescript-eslint/no-deprecated
      document.execCommand('copy');
      area.remove();
    }
    isCopied = true;
    setTimeout(() => (isCopied = false), 1500);
  }
</script>

<button
  type="button"
  class={labeled ? 'button' : 'icon'}
  aria-label={name}
  title={name}
  onclick={copy}
>
  {#if isCopied}<Check aria-hidden="true" />{:else}<Copy aria-hidden="true" />{/if}
  {#if labeled}{$t(isCopied ? 'copied' : 'copy')}{/if}
</button>

<style>
  .icon {
    display: inline-grid;
    place-items: center;
    width: 24px;
    height: 24px;
    margin: -5px 0 -5px 1px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--soft);
    font-size: 12px;
    vertical-align: middle;
    cursor: pointer;
  }

  .icon:hover {
    color: var(--accent);
  }
</style>
