/**
 * Runs `build` while all new style elements put their text into adopted style sheets. When xterm.js opens, it writes its colours
 * and sizes into style elements, which a Content-Security-Policy without 'unsafe-inline' blocks. Adopted style sheets are script
 * objects, so they fall under script-src instead.
 * xterm's own `documentOverride` option is no solution, because its viewport ignores it (xterm.js 6.0, CoreBrowserTerminal.open).
 */
export function withAdoptedStyles(build: () => void): void {
  const create = document.createElement.bind(document)
  document.createElement = ((name: string, options?: ElementCreationOptions) =>
    name === 'style' ? adoptedStyleElement() : create(name, options)) as Document['createElement']
  try {
    build()
  } finally {
    // Makes the prototype's own method visible again.
    Reflect.deleteProperty(document, 'createElement')
  }
}

/**
 * xterm.js colours selected cells, and those with an RGB colour, through the style attribute, which the policy blocks too.
 * From this call on, that attribute of a span is set through its style object.
 */
export function allowCellStyles(): void {
  HTMLSpanElement.prototype.setAttribute = function (name, value) {
    if (name === 'style') this.style.cssText = value
    else Element.prototype.setAttribute.call(this, name, value)
  }
}

function adoptedStyleElement(): HTMLElement {
  const sheet = new CSSStyleSheet()
  const element = document.createElement('span')
  element.hidden = true
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
  Object.defineProperty(element, 'textContent', {
    get: () => '',
    set: (text: string) => sheet.replaceSync(text),
  })
  const remove = element.remove.bind(element)
  element.remove = () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet)
    remove()
  }
  return element
}
