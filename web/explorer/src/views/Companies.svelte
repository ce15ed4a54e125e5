<script lang="ts">
  import { integer, share, visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { rates } from '../conduct';
  import { evidenceByCompany } from '../evidence';
  import { evidenceList, keys } from '../lists';
  import { load, loadList } from '../load.svelte';
  import { originOf } from '../../../shared/http';
  import Company from '../parts/Company.svelte';
  import Hash from '../parts/Hash.svelte';
  import Misconduct from '../parts/Misconduct.svelte';
  import Result from '../parts/Result.svelte';
  import { api, language, nameOf, t } from '../world';

  interface Props {
    /** One company's id; all where it is empty. */
    only: string;
  }
  const { only }: Props = $props();

  const companies = load(
    () => keys.companies,
    (signal) => api.companies(signal),
    { follow: true },
  );
  const evidences = loadList(() => evidenceList);
  const against = $derived(evidenceByCompany(evidences.data ?? []));
</script>

{#snippet figure(label: string, value: string)}
  <div><dt class="soft small">{label}</dt><dd>{value}</dd></div>
{/snippet}

{#if only === ''}<PageHeader title={$t('nav.companies')} subtitle={$t('company.lead')} />
{:else}
  <PageHeader title={$nameOf(only)} back={{ href: '#/companies', label: $t('nav.companies') }} />
{/if}
<Result from={companies}>
  {#snippet children(page)}
    {#each page.items.filter(({ id }) => only === '' || id === only) as company (company.id)}
      <section class="card stack" aria-labelledby="company-{company.id}">
        <div class="row spread">
          <div class="row">
            <h2 id="company-{company.id}"><Company id={company.id} /></h2>
            <Badge
              tone={company.member ? 'good' : 'calm'}
              text={$t(company.member ? 'company.member' : 'company.left')}
            />
            <Misconduct evidence={against.get(company.id)} />
          </div>
          <div class="actions">
            <a class="button" href={link(['stations'], { company: company.id })}>
              {$t('company.locations')}
            </a>
            <a class="button" href={link(['prices'], { q: company.name })}>{$t('nav.prices')}</a>
            <a class="button" href={link(['transactions'], { company: company.id })}>
              {$t('nav.transactions')}
            </a>
            {#if originOf(company.page)}
              <a class="button" href={company.page}>{$t('company.page')}</a>
            {/if}
          </div>
        </div>
        <dl class="grid figures">
          {@render figure($t('company.locations'), integer(company.locations, $language))}
          {@render figure($t('company.evses'), integer(company.evses, $language))}
          {#if company.legsAccepted !== null}
            {@render figure($t('company.accepted'), integer(company.legsAccepted, $language))}
          {/if}
          {#if company.legsRefused !== null}
            {@render figure($t('company.refused'), integer(company.legsRefused, $language))}
          {/if}
          {#each rates(company.conduct) as rate (rate.name)}
            {@render figure($t(rate.name), share(rate.part, rate.of, $language))}
          {/each}
          {#if company.conduct?.failedDisputes}
            {@render figure(
              $t('company.failedDisputes'), integer(company.conduct.failedDisputes, $language))}
          {/if}
        </dl>
        <details open={only !== ''}>
          <summary>{$t('company.keys')}</summary>
          <dl class="facts">
            <dt>{$t('transaction.id')}</dt>
            <dd class="mono">{visible(company.id)}</dd>
            {#each ['identityKey', 'votingKey', 'tlsKeyHash'] as const as key (key)}
              <dt>{$t(`company.${key}`)}</dt>
              <dd><Hash value={company[key]} what={$t(`company.${key}`)} whole /></dd>
            {/each}
          </dl>
        </details>
      </section>
    {:else}
      <Empty title={$t(only === '' ? 'list.empty.companies' : 'problem.404')} />
    {/each}
  {/snippet}
</Result>

<style>
  .figures {
    grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
    margin: 0;
  }

  .figures div {
    display: grid;
    align-content: space-between;
  }

  .figures dd {
    margin: 0;
    font-size: 1.35rem;
    font-weight: 650;
  }

  summary {
    color: var(--accent);
    cursor: pointer;
  }

  .facts {
    margin-top: 0.5rem;
  }
</style>
