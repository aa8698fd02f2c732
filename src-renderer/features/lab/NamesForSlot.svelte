<script lang="ts">
  import type { NamesForSlot } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import EmptyState from '../../ui/EmptyState.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { shardOfSlot } from '../topology/shard-groups.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import LabSheet from './LabSheet.svelte'

  const app = getApp()
  const lab = app.lab
  const text = $derived(app.messages.lab.names)
  const COUNT = 5
  const slot = $derived(/^\d{1,5}$/.test(lab.slot) && Number(lab.slot) < 16384 ? Number(lab.slot) : undefined)
  const invalid = $derived(lab.slot !== '' && slot === undefined)
  const shard = $derived(app.topology === undefined || slot === undefined ? undefined : shardOfSlot(app.topology, slot))
  const owner = $derived(app.topology?.nodes.find((node) => node.nodeId === shard?.primaryId))
  let found = $state.raw<NamesForSlot | undefined>(undefined)

  $effect(() => {
    const [wanted, prefix] = [slot, lab.prefix]
    if (wanted === undefined) {
      found = undefined
      return
    }
    const timer = setTimeout(() => {
      void app.bridge.call('lab.names', { slot: wanted, prefix, count: COUNT }).then((result) => {
        if (result.ok && wanted === slot && prefix === lab.prefix) found = result.value
      })
    }, 120)
    return () => clearTimeout(timer)
  })

  function lookUp(keys: readonly string[]) {
    app.lookup.text = keys.join('\n')
    lab.page = 'keys'
  }
</script>

<LabSheet heading={text.heading} lead={text.lead}>
  {#snippet ask()}
    <label class="field">
      <span>{text.slot}</span>
      <input
        class="input mono"
        inputmode="numeric"
        data-testid="lab-slot"
        placeholder="0 – 16383"
        aria-invalid={invalid}
        bind:value={lab.slot}
        autocomplete="off"
      />
    </label>
    {#if invalid}<p class="problem">{text.slotInvalid}</p>{/if}
    <label class="field">
      <span>{text.prefix}</span>
      <input
        class="input mono"
        data-testid="lab-prefix"
        maxlength="256"
        placeholder={text.prefixPlaceholder}
        bind:value={lab.prefix}
        autocomplete="off"
        spellcheck="false"
      />
    </label>
  {/snippet}
  {#if found && slot !== undefined}
    <header>
      <b class="mono">{slot}</b>
      {#if shard && owner}<span>
          {text.owner}
          <ShardBadge letter={shard.letter} colorIndex={shard.colorIndex} /> <code>{displayAddress(owner)}</code>
        </span>{/if}
    </header>
    {#if found.keys.length === 0}<p>{text.none}</p>{:else}
      <h3 class="eyebrow">{text.keys}</h3>
      <ul data-testid="lab-names">
        {#each found.keys as key (key)}<li>
            <code>{key}</code><CopyButton text={() => key} label={app.messages.app.copy} />
          </li>{/each}
      </ul>
    {/if}
    <h3 class="eyebrow">{text.tags}</h3>
    <ul>
      {#each found.tags as tag (tag)}<li>
          <code>
            {`{${tag}}${lab.prefix === '' || lab.prefix.includes('{') ? ':…' : `:${lab.prefix}…`}`}
          </code><CopyButton text={() => `{${tag}}`} label={app.messages.app.copy} />
        </li>{/each}
    </ul>
    <div>
      <button
        type="button"
        class="button"
        onclick={() => lookUp([...(found?.keys ?? []), ...(found?.tags ?? []).map((tag) => `{${tag}}:1`)])}
      >
        {text.lookUp}
      </button>
    </div>
  {:else}
    <EmptyState icon="key" title={text.heading} hint={text.slotInvalid} />
  {/if}
</LabSheet>

<style>
  header {
    display: flex;
    gap: var(--space-4);
    align-items: center;
  }

  header b {
    font-size: var(--text-title);
  }

  header span {
    display: inline-flex;
    gap: 6px;
    align-items: center;
    color: var(--ink-soft);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
    gap: 6px;
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 6px;
    min-width: 0;
    padding: 1px 2px 1px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  code {
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
