import type { App } from '../../app/app-state.svelte.ts'
import { isEvidenceDrop } from '../evidence/inputs.ts'

function hasFiles({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') === true
}

/** Without this the browser would leave the page and show the file. */
export function allowFiles(event: DragEvent): void {
  if (hasFiles(event)) event.preventDefault()
}

/** Offers to import saved connections from files that are dropped anywhere on the window, unless they are for the doctor. */
export async function takeFiles(event: DragEvent, app: App): Promise<void> {
  if (!hasFiles(event)) return
  event.preventDefault()
  if (app.layout.isViewAsking()) return
  if (app.layout.dialog === undefined && (app.layout.view === 'evidence' || isEvidenceDrop(event.dataTransfer!))) {
    app.layout.view = 'evidence'
    return app.evidence.drop(event.dataTransfer!)
  }
  const files = [...(event.dataTransfer?.files ?? [])]
  if (files.length > 0) app.layout.previewImport(files)
}
