<script lang="ts">
  // A page's form. It is read-only without the role `operate`.
  import type { Snippet } from 'svelte';
  import { errorText, isUnreachable } from '../../../shared/ui/errors';
  import { t as ui } from '../../../shared/ui/texts';
  import { may } from '../world';
  import { t } from './setup.texts';

  interface Props {
    /** The primary button's label. */
    label: string;
    save: () => Promise<unknown>;
    /** The address that Cancel opens. Without it, there is no Cancel. */
    back?: string;
    ready?: boolean;
    children?: Snippet;
  }
  const { label, save, back, ready = true, children }: Props = $props();

  let isWorking = $state(false);
  let failure = $state.raw<unknown>(null);

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    [isWorking, failure] = [true, null];
    try {
      await save();
    } catch (cause) {
      failure = cause;
    } finally {
      isWorking = false;
    }
  }
</script>

<form class="stack" onsubmit={submit}>
  {#if !$may('operate')}<p class="note">{$t('readOnly')}</p>{/if}
  {#if children}
    <fieldset class="stack" disabled={!$may('operate')}>{@render children()}</fieldset>
  {/if}
  {#if failure !== null}
    <p class="note bad" role="alert">
      {isUnreachable(failure) ? $ui('error.unconfirmed') : $errorText(failure)}
    </p>
  {/if}
  {#if $may('operate')}
    <div class="actions">
      <button class="button primary" disabled={!ready || isWorking}>
        {isWorking ? $ui('working') : label}
      </button>
      {#if back !== undefined}<a class="button" href={back}>{$ui('cancel')}</a>{/if}
    </div>
  {/if}
</form>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
</style>
