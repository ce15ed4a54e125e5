<script lang="ts">
  // Restores a company from its backup directory, after showing what that loses.
  import { visible } from '../../../shared/format';
  import { when } from '../../../shared/reader';
  import { errorText } from '../../../shared/ui/errors';
  import Choice from '../ocpi/Choice.svelte';
  import { signInWithLink } from '../settings/signIn';
  import { problemOf, problemText, restoreCompany, untilStarted, type Plan, type Problem } from './api';
  import { t } from './start.texts';

  interface Props { secret: string; directory: string; onRestored: () => void }
  const { secret, directory, onRestored }: Props = $props();

  // svelte-ignore state_referenced_locally
  const form = $state({ backupDirectory: directory, passphrase: '' });
  let plan = $state.raw<Plan | null>(null);
  let choices = $state.raw<NonNullable<Plan['choices']>>([]);
  let use = $state<string | null>(null);
  // It has no default, because a wrong answer can split the ledger.
  let review = $state<boolean | null>(null);
  let stage = $state<'form' | 'sending' | 'starting' | 'started'>('form');
  let problem = $state.raw<Problem | null>(null);
  let failure = $state.raw<unknown>(null);

  function startOver() {
    [plan, choices, use, review] = [null, [], null, null];
  }

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    [stage, problem, failure] = ['sending', null, null];
    try {
      const { restore, signInCode } = await restoreCompany(
        secret, { ...form, use, review: review ?? false, until: plan?.until ?? null });
      choices = restore.choices ?? choices;
      use ??= choices.length === 1 ? choices[0]?.source ?? null : null;
      plan = restore.choices ? null : restore;
      await (signInCode === null ? (stage = 'form') : signIn(signInCode));
    } catch (cause) {
      [stage, plan, problem] = ['form', null, problemOf(cause)];
      failure = problem === null ? cause : null;
    }
  }

  async function signIn(code: string) {
    stage = 'starting';
    onRestored();
    await untilStarted('/livez');
    await signInWithLink(code);
    history.replaceState(null, '', location.pathname);
    stage = 'started';
  }
</script>

{#snippet field(name: keyof typeof form)}
  <label class="field">
    <span>{$t(`field.${name}`)}</span>
    <input
      bind:value={form[name]}
      oninput={startOver}
      required
      aria-invalid={problem?.field === name}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
    <small>{$t(`restore.${name}`)}</small>
  </label>
  {#if problem?.field === name}<p class="note bad" role="alert">{problemText(problem, $t)}</p>{/if}
{/snippet}

{#if stage === 'starting' || stage === 'started'}
  <section class="card stack" aria-labelledby="restored">
    <h2 id="restored">{$t('restored', { name: visible(plan?.name ?? '') })}</h2>
    <p>{$t('restored.next')}</p>
    {#if plan?.suspends}<p class="note">{$t('restore.suspends')}</p>{/if}
    {#if stage === 'starting'}
      <p role="status">{$t('starting')}</p>
    {:else}
      <div class="actions"><a class="button primary" href="#/">{$t('restored.open')}</a></div>
    {/if}
  </section>
{:else}
  <form class="stack" onsubmit={submit}>
    <section class="card stack" aria-labelledby="backups">
      <h2 id="backups">{$t('backups')}</h2>
      {@render field('backupDirectory')}
      {@render field('passphrase')}
    </section>
    {#if choices.length > 0}
      <section class="card stack" aria-labelledby="choose">
        <h2 id="choose">{$t('restore.choose')}</h2>
        <p>{$t('restore.choose.why')}</p>
        {#each choices as { source, until } (source)}
          <Choice text={visible(source)} hint={until === null ? $t('restore.otherNetwork') : $when(until, 'full')}>
            <input type="radio" name="use" required value={source} bind:group={use} onchange={() => (plan = null)} />
          </Choice>
        {/each}
      </section>
    {/if}
    {#if plan?.until}
      <section class="card stack" aria-labelledby="plan">
        <h2 id="plan">{$t('restore.plan', { name: visible(plan.name ?? '') })}</h2>
        <p role="status"><strong>{$t('restore.lost', { time: $when(plan.until, 'full') })}</strong></p>
        {#each plan.unused ?? [] as source (source)}
          {const isDirectory = $derived(
            choices.some((each) => each.source.startsWith(`${source}/`)),
          )}
          <p class="note">{$t(isDirectory ? 'restore.noEvents' : 'restore.unused', { source: visible(source) })}</p>
        {/each}
        {#if plan.asksAge && !plan.suspends}
          <Choice text={$t('restore.current')} hint={$t('restore.current.hint')}>
            <input type="radio" name="review" required value={false} bind:group={review} />
          </Choice>
          <Choice text={$t('restore.review')} hint={$t('restore.review.hint')}>
            <input type="radio" name="review" required value={true} bind:group={review} />
          </Choice>
        {/if}
        {#if plan.suspends || review}<p class="note">{$t('restore.suspends')}</p>{/if}
        <p>{$t('restore.holds')}</p>
      </section>
    {/if}
    {#if failure !== null}<p class="note bad" role="alert">{$errorText(failure)}</p>{/if}
    <div class="actions">
      <button class="button primary large" disabled={stage === 'sending'}>
        {$t(stage === 'sending' ? 'sending' : plan ? 'submit.restore' : 'submit.check')}
      </button>
    </div>
  </form>
{/if}

<style>
  section {
    overflow-wrap: anywhere;
  }
</style>
