const KEPT_MS = 60_000

/** Saves text as a file through the browser's download. */
export function saveTextFile(name: string, text: string, type = 'application/json'): void {
  saveFile(name, new Blob([text], { type }))
}

export function saveFile(name: string, content: Blob): void {
  const url = URL.createObjectURL(content)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // Firefox reads the URL only after click() has returned.
  setTimeout(() => URL.revokeObjectURL(url), KEPT_MS)
}
