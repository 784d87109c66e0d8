// Converts a document's digits to Thai digits, except in text that readers must copy exactly.
import {thaiDigits} from '#thai'
import {type DocumentElement, type DocumentNode, hasClass} from './elements.ts'

/** Detects URLs, codes and references by their Latin letters. They would not work with Thai digits. */
const latinLetter = /[a-z]/i

const convertText = (text: string): string =>
  text.replace(/\S+/g, (word) => (latinLetter.test(word) ? word : thaiDigits(word)))

/** Returns a copy of the document with Thai digits. Text with the class `as-is` stays unchanged. */
export const withThaiDigits = (main: DocumentElement): DocumentElement => ({
  ...main,
  classes: [...main.classes, 'thai-digits'],
  children: main.children.map(convertNode),
})

function convertNode(node: DocumentNode): DocumentNode {
  if (typeof node === 'string') return convertText(node)
  return hasClass(node, 'as-is') ? node : {...node, children: node.children.map(convertNode)}
}
