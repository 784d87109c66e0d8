// Reads and replaces the parts of a rendered letter that its author may change: subject, addressee, อ้างถึง, enclosures
// and สำเนาส่ง. A sheet can hold several letters, and each begins with a `header.letter`.
import {
  childElements,
  type DocumentElement,
  type DocumentNode,
  getNodeText,
  hasClass,
  newElement,
  replaceElements,
} from '../elements.ts'

const headLabels = {subject: 'เรื่อง', to: 'เรียน', references: 'อ้างถึง', enclosed: 'สิ่งที่ส่งมาด้วย'} as const
const labels = {...headLabels, copies: 'สำเนาส่ง'} as const

export const letterFieldLabel = (name: LetterFieldName): string => labels[name]

export type LetterFieldName = keyof typeof labels
export const letterFieldNames = Object.keys(labels) as LetterFieldName[]

export type LetterFields = Record<LetterFieldName, string>

/** The fields that differ from Mukda's proposal. An empty text removes the proposed line. */
export type LetterFieldChanges = Partial<LetterFields>

const isLetterHead = (node: DocumentElement): boolean => node.tag === 'header' && hasClass(node, 'letter')

const isLine = (node: DocumentElement, name: LetterFieldName): boolean =>
  node.tag === 'p' && childElements(node).some((child) => child.tag === 'strong' && getNodeText(child) === labels[name])

export const isCopiesLine = (node: DocumentElement): boolean => isLine(node, 'copies')

const lineBreak: DocumentElement = {tag: 'br', classes: [], attributes: {}, children: []}

const toPlainText = (node: DocumentNode): string =>
  typeof node === 'string' ? node : node.tag === 'br' ? '\n' : node.children.map(toPlainText).join('')

function buildLine(name: LetterFieldName, text: string): DocumentElement[] {
  const label = {...lineBreak, tag: 'strong', children: [labels[name]]}
  const lines = text.split('\n').flatMap((line, at): DocumentNode[] => (at > 0 ? [lineBreak, line] : [` ${line}`]))
  const line = newElement('p', 'sign-foot', label, ...lines)
  return text === '' ? [] : [name === 'copies' ? line : {...line, classes: []}]
}

/** Numbers two or more references or enclosures, as the official letter form does, unless the author numbered any. */
export function numberListedLines(name: LetterFieldName, text: string): string {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== '')
  const isNumbered = lines.some((line) => /^\s*\(?[\d๐-๙]+[.)]/.test(line))
  if ((name !== 'references' && name !== 'enclosed') || lines.length < 2 || isNumbered) return text
  return lines.map((line, at) => `${at + 1}. ${line.trim()}`).join('\n')
}

const readLineText = (line: DocumentElement, name: LetterFieldName): string =>
  toPlainText(line).replace(labels[name], '').trim()

/** Numbers the references and enclosures of each letter on a sheet, whether they were proposed or typed. */
export const numberReferencesAndEnclosures = (main: DocumentElement): DocumentElement =>
  replaceElements(main, (node) => {
    const name = letterFieldNames.find((each) => isLine(node, each))
    if (!name) return [node]
    const text = readLineText(node, name)
    const numbered = numberListedLines(name, text)
    return numbered === text ? [node] : buildLine(name, numbered)
  })

/** Gives อ้างถึง, enclosures and สำเนาส่ง a hanging indent for output, so that further lines begin under the first. */
export function withHangingIndent(node: DocumentElement): DocumentElement {
  const [label, ...rest] = node.children
  const isListLine = (['references', 'enclosed', 'copies'] as const).some((name) => isLine(node, name))
  if (!isListLine || typeof label !== 'object' || label.tag !== 'strong') return node
  const text = rest.map((child, at) => (at === 0 && typeof child === 'string' ? child.trimStart() : child))
  return {
    ...node,
    classes: [...node.classes, 'hanging'],
    children: [label, ' ', {...lineBreak, tag: 'span', children: text}],
  }
}

/** Divides a sheet into its letters. The first group holds whatever precedes the first letter. */
function splitIntoLetters(main: DocumentElement): DocumentElement[][] {
  const groups: DocumentElement[][] = [[]]
  for (const part of childElements(main))
    if (isLetterHead(part)) groups.push([part])
    else groups.at(-1)?.push(part)
  return groups
}

/** Returns the fields of each letter on a sheet. */
export const readLetterFields = (main: DocumentElement): LetterFields[] =>
  splitIntoLetters(main)
    .slice(1)
    .map(([head, ...rest]) => {
      const lines = [...(head ? childElements(head) : []), ...rest]
      const read = (name: LetterFieldName) => {
        const line = lines.find((each) => isLine(each, name))
        return [name, line ? readLineText(line, name) : '']
      }
      return Object.fromEntries(letterFieldNames.map(read))
    })

function changeLetter([head, ...rest]: DocumentElement[], changes: LetterFieldChanges): DocumentElement[] {
  if (!head) return []
  const names = letterFieldNames.filter((name) => name !== 'copies')
  const parts = childElements(head)
  const isOther = (part: DocumentElement) => !names.some((name) => isLine(part, name))
  // A further line below the addressee, such as an address, stays below the addressee.
  const belowAddressee = parts.filter(
    (part, at) => isOther(part) && parts.slice(0, at).some((above) => isLine(above, 'to')),
  )
  const lines = names.flatMap((name) => {
    const text = changes[name]
    const own = text === undefined ? parts.filter((part) => isLine(part, name)) : buildLine(name, text)
    return name === 'to' ? [...own, ...belowAddressee] : own
  })
  const children = [...parts.filter((part) => isOther(part) && !belowAddressee.includes(part)), ...lines]
  if (changes.copies === undefined) return [{...head, children}, ...rest]
  const body = rest.filter((part) => !isCopiesLine(part))
  const end = body.findIndex((part) => ['page-break', 'sheet-wide', 'secrecy'].some((name) => hasClass(part, name)))
  return [
    {...head, children},
    ...body.toSpliced(end < 0 ? body.length : end, 0, ...buildLine('copies', changes.copies)),
  ]
}

export function applyLetterFieldChanges(
  main: DocumentElement,
  changes: readonly LetterFieldChanges[],
): DocumentElement {
  if (changes.length === 0) return main
  const [before = [], ...letters] = splitIntoLetters(main)
  return {...main, children: [...before, ...letters.flatMap((letter, at) => changeLetter(letter, changes[at] ?? {}))]}
}
