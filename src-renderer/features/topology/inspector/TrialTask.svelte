<script lang="ts">
  import type { SandboxInfo } from '../../../../src-main/contract/model.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { shellWord } from '../../../ui/shell-command.ts'
  import type { AnyStep } from '../../learn/trials.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { doStep, isBarred } from '../../learn/trial-actions.ts'
  import ShellCommand from './ShellCommand.svelte'

  /** How to do the present step of a trial, and the button that does it. */
  const { step, sandbox }: { step: AnyStep; sandbox: SandboxInfo | undefined } = $props()
  const app = getApp()
  const text = $derived(app.messages.trials)

  /** How long to wait for an effect before the same command can be typed again. */
  const RETRY_TIMEOUT_MS = 4000
  let isPressed = $state(false)
  const isWaiting = $derived(
    isPressed || (step.action !== undefined && app.changes.runningAt(app.connections.selectedId ?? '') !== undefined),
  )

  async function press() {
    isPressed = true
    await doStep(app)
    // A plan that was closed can be opened again at once.
    if (app.layout.dialog === 'change') isPressed = false
    else setTimeout(() => (isPressed = false), RETRY_TIMEOUT_MS)
  }
</script>

{#if isBarred(app)}
  <small class="text-faint text-small" role="status" data-testid="trial-barred">{app.messages.lessons.barred}</small>
{:else if step.command !== undefined && step.at !== undefined}
  <div class="command">
    <code>{step.command}</code><CopyButton text={() => step.command ?? ''} label={app.messages.app.copy} />
  </div>
  <div class="actions flex-row flex-wrap">
    <button
      type="button"
      class="button primary"
      data-testid="trial-type"
      disabled={isWaiting}
      onclick={() => void press()}
    >
      <Icon name="terminal" size={14} />{step.isOpenEnded === true ? text.typeOpen : text.type}
    </button>
    <small class="text-faint text-small" role="status">
      {isWaiting ? text.waiting : text.at(displayAddress(step.at))}
    </small>
  </div>
{:else if step.action !== undefined}
  <div class="actions flex-row flex-wrap">
    <button
      type="button"
      class="button primary"
      data-testid="trial-act"
      disabled={isWaiting}
      onclick={() => void press()}
    >
      {app.messages.lessons.actions[step.action.kind]}
    </button>
    <small class="text-faint text-small" role="status">{isWaiting ? text.waiting : ''}</small>
  </div>
{:else}
  {#if sandbox !== undefined}
    {#each step.stopped ?? [] as { port } (port)}<ShellCommand
        command="slotscope sandbox fault {shellWord(sandbox.name)} restart {port}"
      />{/each}
  {/if}
  <small class="text-faint text-small" role="status">{text.waiting}</small>
{/if}

<style>
  .command {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    justify-content: space-between;
    padding: 2px 2px 2px 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
  }

  code {
    min-width: 0;
    padding: 4px 0;
    overflow-wrap: anywhere;
  }
</style>
