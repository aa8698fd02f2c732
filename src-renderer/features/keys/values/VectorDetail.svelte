<script lang="ts">
  import { untrack } from 'svelte'
  import type { OpenedValue, VectorElement } from '../../../../src-main/contract/values.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import Failure from '../../../ui/Failure.svelte'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import { getValues } from './values.svelte.ts'

  const { open, name, onopen }: { open: OpenKey; name: string; onopen: (name: string) => void } = $props()
  const SHOWN_COMPONENTS = 64
  const MAX_SHOWN_CHARS = 10_000
  const i18n = getLanguage()
  const { bridge } = getValues().around
  const words = $derived(i18n.messages.values)
  const element = new Latest<VectorElement | null>()
  const attributes = new Latest<OpenedValue | null>()
  const failure = $derived(element.failure ?? attributes.failure)

  $effect(() => {
    void open.revision
    const [address, place] = [open.address, { type: 'vectorset', name } as const]
    untrack(() => {
      void element.take(bridge.call('values.vector', { ...address, name: place.name }))
      void attributes.take(bridge.call('values.open', { ...address, place }))
    })
  })
</script>

{#if failure}<div class="value-failure"><Failure {failure} /></div>{/if}
{#if element.value === null}
  <p class="value-note" role="status">{words.memberGone}</p>
{:else if element.value}
  {const { components, neighbours } = $derived(element.value)}
  {const dimensionCount = $derived(open.head.value?.vectors?.dimensionCount ?? components.length)}
  {const attributeText = $derived(attributes.value?.text ?? words.none)}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="value-scroll" role="region" aria-label={words.value} tabindex="0" data-testid="vector-detail">
    <div class="value-bar">
      <h3 class="eyebrow">{words.vector}</h3>
      <span class="rest value-faint">
        {dimensionCount > SHOWN_COMPONENTS ? words.someOf(SHOWN_COMPONENTS, dimensionCount) : ''}
      </span>
      {#if components.length === dimensionCount}<CopyButton
          text={() => `[${components.join(', ')}]`}
          label={words.copyVector}
        />{/if}
    </div>
    <p class="mono">
      {components
        .slice(0, SHOWN_COMPONENTS)
        .map((each) => Number(Number(each).toPrecision(5)))
        .join(', ')}
    </p>
    <h3 class="value-bar eyebrow">{words.columns.vectorset[1]}</h3>
    <p class="mono">{attributeText.slice(0, MAX_SHOWN_CHARS)}{attributeText.length > MAX_SHOWN_CHARS ? '…' : ''}</p>
    <h3 class="value-bar eyebrow">{words.neighbours}</h3>
    <DataTable fixed nowrap padding="0 4px 0 12px" class="value-table" aria-label={words.neighbours}>
      <thead><tr><th>{words.columns.vectorset[0]}</th><th class="number">{words.similarity}</th></tr></thead>
      <tbody>
        {#each neighbours as { name: other, score }, at (at)}
          <tr data-testid="neighbour-row">
            <td class="mono">
              <button type="button" class="opener" onclick={() => onopen(other)}>
                <bdi>{other.slice(0, 300)}</bdi>
              </button>
            </td>
            <td class="number">{Number(score).toFixed(4)}</td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
  </div>
{/if}

<style>
  p.mono {
    padding: 0 var(--space-3);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
