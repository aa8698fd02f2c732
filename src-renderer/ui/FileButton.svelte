<script lang="ts">
  interface Props {
    label: string
    testId: string
    kind?: 'file' | 'files' | 'folder'
    onchoose: (files: readonly File[]) => void
  }
  const { label, testId, kind = 'file', onchoose }: Props = $props()

  function take({ currentTarget }: { currentTarget: HTMLInputElement }) {
    const files = [...(currentTarget.files ?? [])]
    // Or the same file, once edited, could not be chosen again.
    currentTarget.value = ''
    if (files.length > 0) onchoose(files)
  }
</script>

<label class="button">
  {label}<input
    class="visually-hidden"
    type="file"
    data-testid={testId}
    multiple={kind === 'files'}
    webkitdirectory={kind === 'folder' || undefined}
    onchange={take}
  />
</label>

<style>
  label {
    position: relative;
  }

  label:focus-within {
    outline: 2px solid var(--focus);
    outline-offset: 1px;
  }
</style>
