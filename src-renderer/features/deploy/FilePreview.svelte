<script lang="ts">
  import type { DeployFile } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getDeploy } from './deploy.svelte.ts'

  const { files }: { files: readonly DeployFile[] } = $props()
  const i18n = getLanguage()
  const deploy = getDeploy()
  const text = $derived(i18n.messages.deploy.export)
  const shown = $derived(files.find(({ path }) => path === deploy.shownPath) ?? files[0]!)
</script>

<div class="preview">
  <header>
    <select
      class="input mono"
      aria-label={text.file}
      data-testid="deploy-file"
      value={shown.path}
      onchange={({ currentTarget }) => (deploy.shownPath = currentTarget.value)}
    >
      {#each files as { path } (path)}<option value={path}>{path}</option>{/each}
    </select>
    <span>{text.fileCount(files.length)}</span>
    <CopyButton text={() => shown.text} label={i18n.messages.app.copy} showLabel />
  </header>
  <textarea readonly class="mono" wrap="off" aria-label={shown.path} data-testid="deploy-preview" value={shown.text}
  ></textarea>
</div>

<style>
  .preview {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    overflow: hidden;
  }

  header {
    display: flex;
    gap: var(--space-3);
    align-items: center;
    padding: var(--space-2);
    border-bottom: 1px solid var(--line);
  }

  span {
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  textarea {
    height: clamp(250px, 100vh - 490px, 640px);
    padding: var(--space-3);
    border: 0;
    background: transparent;
    font-family: var(--mono);
    font-size: var(--text-small);
    line-height: 1.5;
    outline-offset: -2px;
    resize: none;
  }
</style>
