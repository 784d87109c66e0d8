// Converts a document's digits to Thai digits, except in text that readers must copy exactly.
import {thaiDigits} from '#thai'
import {type DocumentElement, type DocumentNode, hasClass} from './elements.ts'

/** Detects URLs, codes and references by their Latin letters. They would not work with Thai digits. */
const typedAsItStands = /[a-z]/i

const inThai = (text: string): string =>
  text.replace(/\S+/g, (word) => (typedAsItStands.test(word) ? word : thaiDigits(word)))

/** Returns a copy of the document with Thai digits. Text with the class `as-is` stays unchanged. */
export const withThaiDigits = (main: DocumentElement): DocumentElement => ({
  ...main,
  classes: [...main.classes, 'thai-digits'],
  children: main.children.map(turned),
})

function turned(node: DocumentNode): DocumentNode {
  if (typeof node === 'string') return inThai(node)
  return hasClass(node, 'as-is') ? node : {...node, children: node.children.map(turned)}
}
