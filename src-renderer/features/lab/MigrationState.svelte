<script lang="ts">
  import type { ConnectionInfo, MigrationSnapshot, MigrationStep, Topology } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { inSequence } from '../../i18n/in-sequence.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { placeAt } from '../trace/trace-story.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getLab } from './lab.svelte.ts'

  interface Props {
    migration: MigrationSnapshot
    topology: Topology | undefined
    connection: ConnectionInfo
    /** Opens a dialog that asks the user to confirm a step. */
    onask: (step: MigrationStep) => void
  }
  const { migration, topology, connection, onask }: Props = $props()
  const lab = getLab()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.lab.redirects)
  const key = $derived(
    /^[!#-&(-[\]-~]+$/.test(lab.key) ? lab.key : `"${lab.key.replaceAll(/["\\]/g, String.raw`\$&`)}"`,
  )
  /** Commands that show how an open slot behaves: SET and GET of the key, and MGET of the key together with a missing one in the same slot. */
  const tries = $derived([`SET ${key} 1`, `GET ${key}`, `MGET ${key} {${tagOf(lab.key)}}:elsewhere`])

  function tagOf(name: string): string {
    return /\{([^}]+)\}/.exec(name)?.[1] ?? name
  }
</script>

<div class="state" data-testid="migration-state" data-phase={migration.phase}>
  <div class="ends">
    {#each [migration.from, migration.to] as end, index (end.nodeId)}
      {#if index === 1}<span class={['arrow', { open: migration.phase === 'open' }]}>
          <small class="mono">{migration.slot}</small><Icon name="arrow" />
        </span>{/if}
      <span class="end">
        <span>
          <ShardBadge letter={end.shard} colorIndex={placeAt(end, topology).colorIndex} /><code>
            {displayAddress(end)}
          </code>
        </span>
        <small data-testid={index === 0 ? 'keys-at-source' : 'keys-at-target'}>
          {text.keysAt(index === 0 ? migration.keysAtSource : migration.keysAtTarget)}
        </small>
      </span>
    {/each}
  </div>
  <p class="phase {migration.phase}" role="status">
    {migration.phase === 'open' ? inSequence(text.phases.open, text.openWarning) : text.phases[migration.phase]}
  </p>
  <ul>
    {#each migration.next as { step } (step)}
      <li>
        <button
          type="button"
          class={['button', { primary: step === 'open' }]}
          data-testid="migration-{step}"
          disabled={lab.busy}
          onclick={() => onask(step)}
        >
          {text.stepNames[step]}
        </button>
        <span>{text.stepHints[step]}</span>
      </li>
    {/each}
  </ul>
  <div class="tries">
    <span class="eyebrow">{text.tryKeys}</span>
    {#each tries as command (command)}<button
        type="button"
        class="icon-button"
        disabled={lab.busy}
        onclick={() => void lab.send(connection.connectionId, command)}
      >
        <code class="truncate">{command}</code>
      </button>{/each}
  </div>
  {#if migration.sent.length > 0}
    <details>
      <summary>{text.sent(migration.sent.length)}</summary>
      <ol>
        {#each migration.sent as { node, command }, index (index)}<li>
            <code>{displayAddress(node)}&gt; {command}</code>
          </li>{/each}
      </ol>
    </details>
  {/if}
</div>

<style>
  .state {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    min-width: 0;
  }

  .ends {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto minmax(0, 1fr);
    gap: var(--space-2);
    align-items: center;
  }

  .end,
  .arrow {
    display: grid;
    gap: 2px;
    justify-items: center;
  }

  .end code {
    overflow-wrap: anywhere;
  }

  .end > span {
    display: inline-flex;
    flex-wrap: wrap;
    justify-content: center;
    max-width: 100%;
    gap: 6px;
    align-items: center;
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .arrow {
    color: var(--ink-faint);
  }

  .arrow.open,
  .arrow.open small {
    color: var(--ask);
    font-weight: 600;
  }

  .phase {
    padding: 5px 10px;
    border-radius: var(--radius);
    background: var(--surface-hover);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .phase.open {
    background: var(--ask-soft);
    color: var(--ask);
    font-weight: 600;
  }

  .phase.finished,
  .phase.undone {
    background: var(--ok-soft);
    color: var(--ok);
  }

  ul {
    display: grid;
    gap: 6px;
  }

  ul li {
    display: grid;
    grid-template-columns: 116px minmax(0, 1fr);
    gap: var(--space-2);
    align-items: center;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  ul .button {
    padding-inline: 6px;
  }

  .tries {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 4px;
    align-items: center;
  }

  .tries .icon-button {
    flex-shrink: 1;
    min-width: 0;
    max-width: 100%;
    border-color: var(--line);
  }

  summary {
    color: var(--ink-soft);
    font-size: var(--text-small);
    cursor: pointer;
  }

  ol li {
    padding: 2px 0;
    overflow-wrap: anywhere;
  }
</style>
