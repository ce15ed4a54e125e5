<script lang="ts">
  // The form behind the link of `tomada start`.
  import { tick } from 'svelte';
  import { ownZone } from '../../../shared/format';
  import { HttpError } from '../../../shared/http';
  import { resource } from '../../../shared/resource.svelte';
  import { errorText } from '../../../shared/ui/errors';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { withChecked } from '../checked';
  import Admission from '../network/Admission.svelte';
  import Choice from '../ocpi/Choice.svelte';
  import { keepSecret } from '../parts/secrets';
  import { createCompany, problemOf, problemText, readDefaults, type Created, type Problem } from './api';
  import { currencyOf } from './currency';
  import Finish from './Finish.svelte';
  import RestoreCompany from './RestoreCompany.svelte';
  import { t } from './start.texts';

  const { secret }: { secret: string } = $props();

  const form = $state({
    name: '', company: '', address: '', network: '', invitation: '', code: '', seed: '',
    currency: '', timeZone: ownZone(), url: '', administrator: '', backupDirectory: '',
  });
  type Field = keyof typeof form;
  let goal = $state<'new' | 'restore'>('new');
  let isRestored = $state(false);
  let way = $state<'create' | 'join'>('create');
  let audit = $state<'public' | 'restricted'>('public');
  let stage = $state<'form' | 'sending'>('form');
  let created = $state.raw<Created | null>(null);
  let skipUrlTest = $state(false);
  let hasUrlFailed = $state(false);
  let problem = $state.raw<Problem | null>(null);
  let failure = $state.raw<unknown>(null);
  let breaks = $state<string[]>([]);
  let acceptBreaks = $state<string[]>([]);

  // The currency follows the company's country until the owner types one.
  let isCurrencyTyped = false;
  function noteInput(name: Field, value: string) {
    isCurrencyTyped ||= name === 'currency';
    if (name === 'company' && !isCurrencyTyped) {
      form.currency = currencyOf(value);
    }
  }

  const defaults = resource(async (signal) => {
    const { address, url, backupDirectory } = await readDefaults(secret, signal);
    [form.address, form.url, form.backupDirectory] = [address ?? '', url ?? '', backupDirectory];
    return true;
  });
  const isLinkInvalid = $derived(defaults.error instanceof HttpError && defaults.error.status !== 0);

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    [stage, problem, failure] = ['sending', null, null];
    try {
      created = await createCompany(secret, {
        ...form,
        company: form.company.toLowerCase(),
        invitation: way === 'join' ? form.invitation : null,
        restrictedAudit: audit === 'restricted',
        acceptBreaks,
        skipUrlTest,
      });
      keepSecret('passphrase', '', created.passphrase);
    } catch (cause) {
      await show(cause);
    }
  }

  async function show(cause: unknown) {
    [stage, problem] = ['form', problemOf(cause)];
    failure = problem === null ? cause : null;
    hasUrlFailed ||= problem?.field === 'url' && !['invalid', 'taken'].includes(problem.reason);
    if (problem?.reason === 'breaks') {
      breaks = [...new Set([...acceptBreaks, ...problem.values])];
    }
    await tick();
    document.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
  }
</script>

{#snippet field(name: Field, isRequired: boolean)}
  {const isInvalid = $derived(problem?.field === name)}
  <label class="field">
    <span>{$t(`field.${name}`)}</span>
    <input
      bind:value={form[name]}
      oninput={(event) => noteInput(name, event.currentTarget.value)}
      list={name === 'timeZone' ? 'zones' : undefined}
      required={isRequired}
      aria-invalid={isInvalid}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
    <small>{$t(`hint.${name}`)}</small>
  </label>
  {#if problem !== null && isInvalid}<p class="note bad" role="alert">{problemText(problem, $t)}</p>{/if}
{/snippet}

{#snippet newCompany()}
  <form class="stack" onsubmit={submit}>
    <section class="card stack" aria-labelledby="company">
      <h2 id="company">{$t('company')}</h2>
      {@render field('name', true)}
      {@render field('company', true)}
      {@render field('administrator', true)}
      {@render field('url', false)}
      {#if hasUrlFailed}
        <label><input type="checkbox" bind:checked={skipUrlTest} /> {$t('skipUrlTest')}</label>
      {/if}
      {#if form.url === '' || form.address !== ''}{@render field('address', false)}{/if}
    </section>
    <section class="card stack" aria-labelledby="network">
      <h2 id="network">{$t('network')}</h2>
      {#each ['create', 'join'] as const as each (each)}
        <Choice text={$t(`way.${each}`)} hint={$t(`way.${each}.hint`)}>
          <input type="radio" name="way" value={each} bind:group={way} />
        </Choice>
      {/each}
      {#if way === 'create'}
        {@render field('network', true)}
        {@render field('currency', true)}
        {@render field('timeZone', true)}
        <datalist id="zones">
          {#each Intl.supportedValuesOf('timeZone') as zone (zone)}<option value={zone}></option>{/each}
        </datalist>
      {:else}
        {@render field('invitation', true)}
        {#each breaks as digest (digest)}
          <label class="break">
            <input
              type="checkbox"
              value={digest}
              bind:checked={
                () => acceptBreaks.includes(digest),
                (isOn) => (acceptBreaks = withChecked(acceptBreaks, digest, isOn))
              }
            />
            {$t('break')} <code>{digest}</code>
          </label>
        {/each}
        {@render field('code', true)}
        {@render field('seed', false)}
        <Admission isAlone />
      {/if}
    </section>
    {#if way === 'create'}
      <section class="card stack" aria-labelledby="audit">
        <h2 id="audit">{$t('audit')}</h2>
        <p>{$t('audit.content')}</p>
        {#each ['public', 'restricted'] as const as each (each)}
          <Choice text={$t(`audit.${each}`)} hint={$t(`audit.${each}.hint`)}>
            <input type="radio" name="audit" value={each} bind:group={audit} />
          </Choice>
        {/each}
        <p class="soft">{$t('audit.later')}</p>
      </section>
    {/if}
    <section class="card stack" aria-labelledby="backups">
      <h2 id="backups">{$t('backups')}</h2>
      {@render field('backupDirectory', true)}
    </section>
    {#if failure !== null}<p class="note bad" role="alert">{$errorText(failure)}</p>{/if}
    <div class="actions">
      <button class="button primary large" disabled={stage === 'sending'}>
        {$t(stage === 'sending' ? 'sending' : `submit.${way}`)}
      </button>
    </div>
  </form>
{/snippet}

<div class="stack sheet">
  <PageHeader title={$t('title')} />
  {#if created !== null}
    <Finish {created} isJoining={way === 'join'} />
  {:else if isLinkInvalid}
    <p class="note bad" role="alert">{$t('linkInvalid')}</p>
  {:else}
    <Loaded from={defaults}>
      {#if !isRestored}
        <div class="card stack" role="radiogroup" aria-label={$t('title')}>
          {#each ['new', 'restore'] as const as each (each)}
            <Choice text={$t(`goal.${each}`)} hint={$t(`goal.${each}.hint`)}>
              <input type="radio" name="goal" value={each} bind:group={goal} />
            </Choice>
          {/each}
        </div>
      {/if}
      {#if goal === 'restore'}
        <RestoreCompany {secret} directory={form.backupDirectory} onRestored={() => (isRestored = true)} />
      {:else}
        {@render newCompany()}
      {/if}
    </Loaded>
  {/if}
</div>

<style>
  .sheet {
    width: 100%;
    max-width: 38rem;
    margin: 0 auto;
  }

  .break {
    overflow-wrap: anywhere;
  }
</style>
