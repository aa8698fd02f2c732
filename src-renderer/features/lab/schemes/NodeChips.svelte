<script lang="ts">
  import { PARTITION_LIMITS } from '../../../../src-main/contract/partition.ts'
  import Icon from '../../../ui/Icon.svelte'
  import ShardBadge from '../../../ui/ShardBadge.svelte'
  import { nodeLetter, withNewNode } from './scheme-picture.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getSchemes } from './schemes.svelte.ts'

  const schemes = getSchemes()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.schemes.nodes)
  const nodes = $derived(schemes.nodes)
  const WEIGHTS = Array.from({ length: PARTITION_LIMITS.weight }, (_, at) => at + 1)
</script>

<div class="nodes flex-row flex-wrap" role="group" aria-label={text.label}>
  {#each nodes as { id, weight } (id)}
    {const letter = $derived(nodeLetter(id))}
    <span class="chip">
      <ShardBadge {letter} colorIndex={id} />
      <select
        aria-label={text.weight(letter)}
        title={text.weight(letter)}
        data-testid="schemes-weight-{letter}"
        value={weight}
        onchange={({ currentTarget }) =>
          schemes.change(nodes.map((node) => (node.id === id ? { id, weight: Number(currentTarget.value) } : node)))}
      >
        {#each WEIGHTS as each (each)}<option value={each}>×{each}</option>{/each}
      </select>
      <button
        type="button"
        class="icon-button"
        disabled={nodes.length === 1}
        aria-label={text.remove(letter)}
        title={text.remove(letter)}
        data-testid="schemes-remove-{letter}"
        onclick={() => schemes.change(nodes.filter((node) => node.id !== id))}
      >
        <Icon name="close" size={12} />
      </button>
    </span>
  {/each}
  <button
    type="button"
    class="button primary"
    data-testid="schemes-add"
    disabled={nodes.length >= PARTITION_LIMITS.nodes}
    onclick={() => schemes.change(withNewNode(nodes))}
  >
    <Icon name="plus" size={14} />{text.add}
  </button>
  <button
    type="button"
    class="button quiet"
    data-testid="schemes-undo"
    disabled={schemes.history.length === 1}
    onclick={() => schemes.undo()}
  >
    {text.undo}
  </button>
</div>

<style>
  .chip {
    display: inline-flex;
    gap: 2px;
    align-items: center;
    padding-left: 5px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  select {
    height: 26px;
    border: 0;
    background: var(--surface-raised);
  }

  .icon-button {
    min-width: 24px;
    padding: 0;
  }
</style>
