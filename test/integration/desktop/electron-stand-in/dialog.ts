import { app } from './app.ts'

interface MessageBox {
  readonly message: string
  readonly detail?: string
  readonly buttons?: readonly string[]
  readonly defaultId?: number
  readonly cancelId?: number
}

/** Boxes that wait for an answer, as they do before a person. */
const boxes: { readonly box: MessageBox; readonly answer: (response: number) => void }[] = []

export const dialog = {
  showMessageBox(
    ...given: readonly [unknown, MessageBox] | readonly [MessageBox]
  ): Promise<{ response: number; checkboxChecked: boolean }> {
    app.needReady('dialog module can only be used after app is ready')
    const box = given.length === 2 ? given[1] : given[0]
    if (typeof box.message !== 'string') throw new TypeError('Message must be a string')
    return new Promise((resolve) =>
      boxes.push({ box, answer: (response) => resolve({ response, checkboxChecked: false }) }),
    )
  },
  showErrorBox(): void {},
  /** For tests: the boxes that wait. */
  waiting: (): MessageBox[] => boxes.map(({ box }) => box),
  /** For tests: presses the button with this label on the first box that waits. */
  press(label: string): void {
    const [first] = boxes
    const response = first?.box.buttons?.indexOf(label) ?? -1
    if (first === undefined || response === -1)
      throw new Error(`No box waits with a button “${label}”: ${JSON.stringify(boxes.map(({ box }) => box))}`)
    boxes.shift()
    first.answer(response)
  },
}
