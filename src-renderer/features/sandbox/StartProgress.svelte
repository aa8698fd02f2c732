<script lang="ts">
  import type { SandboxProgress } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { progress }: { progress: SandboxProgress | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.start.progress)
  const STEPS = ['ports', 'nodes', 'create', 'agree', 'ready'] as const
  const step = $derived(progress?.step ?? 'ports')
  const share = $derived.by(() => {
    const within = progress === undefined || progress.total === 0 ? 0 : progress.done / progress.total
    return Math.min(1, (STEPS.indexOf(step) + within) / (STEPS.length - 1))
  })
</script>

<div class="progress" role="status" data-testid="sandbox-progress">
  <div class="bar"><span style:transform="scaleX({Math.max(0.04, share)})"></span></div>
  <span>
    {text[step]}{progress !== undefined && progress.total > 1 && step !== 'ready'
      ? ` · ${progress.done}/${progress.total}`
      : '…'}
  </span>
</div>

<style>
  .progress {
    display: grid;
    align-content: center;
    gap: var(--space-2);
    min-height: 44px;
    margin-top: var(--space-5);
    color: var(--ink-soft);
  }

  .bar {
    height: 6px;
    border-radius: 3px;
    background: var(--surface-hover);
    overflow: hidden;
  }

  .bar span {
    display: block;
    height: 100%;
    border-radius: 3px;
    background: var(--accent);
    transform-origin: left;
    transition: transform var(--smooth) var(--ease);
  }
</style>
