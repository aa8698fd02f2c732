<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { ConnectForm } from './connect-form.svelte.ts'

  const { form }: { form: ConnectForm } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.connect)
  const TONES = { direct: 'ok', mapped: 'ok', found: 'found', stranger: 'bad', lost: 'bad' } as const

  function add() {
    form.fields.natMap = [...form.fields.natMap, { announced: '', actual: '', nodeId: '' }]
  }

  function remove(index: number) {
    form.fields.natMap = form.fields.natMap.filter((_, at) => at !== index)
  }
</script>

<div class="form-stack">
  <p>{text.mapLead}</p>
  {#if form.fields.natMap.length > 0}
    <table>
      <thead>
        <tr>
          <th scope="col">{text.announced}</th><th scope="col">{text.actual}</th><th scope="col">{text.boundTo}</th><td
          ></td>
        </tr>
      </thead>
      <tbody>
        {#each form.fields.natMap as row, index (index)}
          <tr>
            <td>
              <input
                class="input mono"
                aria-label={text.announced}
                placeholder="10.0.0.5:6379"
                bind:value={row.announced}
                autocomplete="off"
                spellcheck="false"
              />
            </td>
            <td>
              <input
                class="input mono"
                aria-label={text.actual}
                placeholder="127.0.0.1:16379"
                bind:value={row.actual}
                autocomplete="off"
                spellcheck="false"
              />
            </td>
            <td class="mono" title={row.nodeId}>{row.nodeId === '' ? text.anyNode : `${row.nodeId.slice(0, 8)}…`}</td>
            <td>
              <button
                type="button"
                class="icon-button"
                aria-label={text.removeRow(row.announced)}
                title={text.removeRow(row.announced)}
                onclick={() => remove(index)}
              >
                <Icon name="trash" size={14} />
              </button>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if form.invalid === 'natMap'}<p class="problem" role="alert">{text.mapInvalid}</p>{/if}
  <div class="actions">
    <button type="button" class="button" data-testid="map-add" onclick={add}>
      <Icon name="plus" size={14} />{text.addRow}
    </button>
    <button
      type="button"
      class="button"
      data-testid="map-probe"
      disabled={form.busy !== undefined}
      onclick={() => void form.probe()}
    >
      <Icon name="search" size={14} />{form.busy === 'probe' ? text.probing : text.probe}
    </button>
    {#if form.found.length > 0}<button
        type="button"
        class="button primary"
        data-testid="map-take"
        onclick={() => form.takeFound()}
      >
        {text.takeFound(form.found.length)}
      </button>{/if}
  </div>
  {#if form.proposals !== undefined}
    <ul class="proposals" data-testid="map-proposals">
      {#each form.proposals as proposal (proposal.nodeId)}
        <li>
          <span class="mono">{displayAddress(proposal.announced)}</span>
          <span class={TONES[proposal.verdict]}>
            {text.verdict[proposal.verdict]}
            {#if proposal.verdict === 'found' && proposal.actual}<span class="mono">
                {displayAddress(proposal.actual)}
              </span>{/if}
          </span>
          {#if proposal.detail}<small>{i18n.messages.render(proposal.detail)}</small>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  p {
    color: var(--ink-soft);
  }

  .problem {
    color: var(--bad);
  }

  table {
    width: 100%;
    border-collapse: collapse;
  }

  th {
    padding-bottom: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
    text-align: left;
  }

  tbody td {
    padding: 2px var(--space-2) 2px 0;
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .proposals {
    display: grid;
    gap: var(--space-2);
  }

  .proposals li {
    display: grid;
    grid-template-columns: minmax(120px, auto) 1fr;
    gap: 2px var(--space-3);
  }

  .ok {
    color: var(--ok);
  }

  .found {
    color: var(--redirect);
  }

  .bad {
    color: var(--bad);
  }

  small {
    grid-column: 2;
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }
</style>
