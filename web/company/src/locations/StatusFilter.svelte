<script lang="ts">
  import { address, setQuery } from '../../../shared/router';
  import { statuses } from './status';
  import { statusText } from './status.texts';
  import { t } from './texts';
</script>

<label class="field">
  <span>{$t('status')}</span>
  <select
    value={$address.query.get('status') ?? ''}
    onchange={(event) => setQuery({ status: event.currentTarget.value, page: '' })}
  >
    <option value="">{$t('all')}</option>
    {#each ['PROBLEM', ...statuses, 'NO_STATION', 'PAUSED', 'EXPIRED'] as each (each)}
      <option value={each}>{$statusText(each)}</option>
    {/each}
  </select>
</label>
