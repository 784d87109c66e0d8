// Puts a document into Thai digits, except for what has to be typed exactly as it stands.
import {thaiDigits} from '#thai'
import {type DocumentElement, type DocumentNode, hasClass} from './elements.ts'

/** Addresses, codes and references contain Latin letters, and would lead nowhere in other digits. */
const typedAsItStands = /[a-z]/i

const inThai = (text: string): string =>
  text.replace(/\S+/g, (word) => (typedAsItStands.test(word) ? word : thaiDigits(word)))

/** The same document in Thai digits. Text with the class `as-is` stays unchanged. */
export const withThaiDigits = (main: DocumentElement): DocumentElement => ({
  ...main,
  classes: [...main.classes, 'thai-digits'],
  children: main.children.map(turned),
})

function turned(node: DocumentNode): DocumentNode {
  if (typeof node === 'string') return inThai(node)
  return hasClass(node, 'as-is') ? node : {...node, children: node.children.map(turned)}
}
