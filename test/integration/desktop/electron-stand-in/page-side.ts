/** The wire that Chromium's debugging protocol offers to pages. */
type Wire = (
  kind: string,
  channel: string,
  args: unknown[],
) => Promise<{ readonly error?: string; readonly result?: unknown }>
type Preload = (require: (name: string) => unknown, module: { exports: object }, exports: object) => void

/**
 * Runs in the page before its own scripts: gives the preload script `contextBridge` and `ipcRenderer`, and takes the wire away from the page.
 * Electron runs preload scripts in a world of their own. Here both share one, so only what crosses the bridge is checked, not that the worlds are apart.
 */
export function runPreload(preload: Preload): void {
  const scope = globalThis as unknown as Record<string, unknown>
  const wire = scope['standInWire'] as Wire
  delete scope['standInWire']
  if (window.top !== window) return

  const listeners = new Map<string, Set<(event: object, ...args: unknown[]) => void>>()
  /** Values are copied. A proxy, a function inside an object or an element is refused. */
  const cloned = <T>(value: T): T => {
    try {
      return structuredClone(value)
    } catch {
      throw new Error('An object could not be cloned.')
    }
  }
  const crossing = (value: unknown): unknown => {
    if (typeof value === 'function')
      return (...args: unknown[]) => crossing((value as (...args: unknown[]) => unknown)(...args.map(crossing)))
    return value instanceof Promise ? value.then(crossing) : cloned(value)
  }
  const electron = {
    contextBridge: {
      exposeInMainWorld(name: string, api: Record<string, unknown>) {
        if (name in scope) throw new Error('Cannot bind an API on top of an existing property on the window object')
        Object.defineProperty(scope, name, {
          value: Object.freeze(Object.fromEntries(Object.entries(api).map(([key, value]) => [key, crossing(value)]))),
          enumerable: true,
        })
      },
    },
    ipcRenderer: {
      async invoke(channel: string, ...args: unknown[]) {
        const { error, result } = await wire('invoke', channel, cloned(args))
        if (error !== undefined) throw new Error(`Error invoking remote method '${channel}': ${error}`)
        return result
      },
      send: (channel: string, ...args: unknown[]) => void wire('send', channel, cloned(args)),
      on: (channel: string, listener: (event: object, ...args: unknown[]) => void) =>
        void listeners.set(channel, (listeners.get(channel) ?? new Set()).add(listener)),
    },
  }
  Object.defineProperty(scope, 'standInDeliver', {
    value: (channel: string, args: unknown[]) => {
      for (const listener of listeners.get(channel) ?? []) listener({}, ...args)
    },
  })
  window.open = (url) => {
    void wire('open', '', [new URL(url ?? 'about:blank', location.href).href])
    return null
  }
  askBeforeCopying()
  tellOfContextMenus()
  preload(
    (name) => {
      if (name !== 'electron') throw new Error(`module not found: ${name}`)
      return electron
    },
    { exports: {} },
    {},
  )

  function askBeforeCopying(): void {
    const write = Clipboard.prototype.writeText
    Clipboard.prototype.writeText = async function (text) {
      const { result } = await wire('permission', 'clipboard-sanitized-write', [])
      if (result !== true) throw new DOMException('Write permission denied.', 'NotAllowedError')
      return write.call(this, text)
    }
  }

  function tellOfContextMenus(): void {
    addEventListener('contextmenu', (event) => {
      if (event.defaultPrevented) return
      // Chromium looks again at what lies under the pointer: the terminal has put its text field there by now.
      const place = document.elementFromPoint(event.x, event.y)
      const field = place instanceof HTMLInputElement || place instanceof HTMLTextAreaElement ? place : undefined
      const selectionText =
        field?.value.slice(field.selectionStart ?? 0, field.selectionEnd ?? 0) ?? String(getSelection())
      const canEdit = field !== undefined && !field.readOnly && !field.disabled
      const editFlags = {
        canUndo: canEdit,
        canRedo: false,
        canCut: canEdit && selectionText !== '',
        canCopy: selectionText !== '',
        canPaste: canEdit,
        canDelete: canEdit && selectionText !== '',
        canSelectAll: true,
      }
      void wire('context-menu', '', [
        {
          x: event.x,
          y: event.y,
          isEditable: canEdit,
          selectionText,
          linkURL: place?.closest('a')?.href ?? '',
          editFlags,
        },
      ])
    })
  }
}
