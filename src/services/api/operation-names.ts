// Names the operations of the OpenAPI description after their routes and the titles of their forms.
import {readMessageAreas} from '#core'
import {once} from '#lib'

const splitPath = (path: string) => path.split('/').filter(Boolean)

const capitalise = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)

/**
 * Builds an ID such as `postPersonnelOfficialsByIdCorrection`. Generated clients name their functions after it, so it
 * depends only on the method and the path, which never change.
 */
export function buildOperationId(method: string, path: string): string {
  const words = splitPath(path).flatMap((segment) => segment.replace(':', 'by-').split(/[^a-z\d]+/i))
  return method.toLowerCase() + words.map(capitalise).join('')
}

const englishMessages = once(() => readMessageAreas('en'))

/** Finds a form's English title. Returns null if the title depends on the record, or the form has no page. */
export function findFormTitle(wording: string | undefined): string | null {
  const title = `${wording}.title`.split('.').reduce<unknown>((node, key) => Object(node)[key], englishMessages())
  return typeof title === 'string' && !title.includes('{{') ? title : null
}

const toSingular = (word: string) =>
  word
    .replace(/ies$/, 'y')
    .replace(/(ch|ss)es$/, '$1')
    .replace(/([^siu])s$/, '$1')

/** Lists the words of a path. A word before a parameter or before `new` names one record, so it is singular. */
const listPathWords = (segments: readonly string[]): string[] =>
  segments.flatMap((segment, index) => {
    if (segment.startsWith(':')) return []
    const isOneRecord = /^:|^new$/.test(segments[index + 1] ?? '')
    return (isOneRecord ? toSingular(segment) : segment).replaceAll('-', ' ').replace(/\.(\w+)$/, ' ($1)')
  })

const verbsByLastWord = new Map([
  ['new', 'Create'],
  ['edit', 'Edit'],
  ['correction', 'Correct'],
  ['removal', 'Remove'],
  ['withdrawal', 'Withdraw'],
  ['import', 'Import'],
  ['export', 'Export'],
])

/**
 * Builds the summary of a POST operation from the form's title and the words of the path, such as 'Postpone the meeting
 * (meeting postponement)'. Without a title, the summary is a verb followed by the words of the path.
 */
export function summariseChange(path: string, title: string | null): string {
  const words = listPathWords(splitPath(path))
  const verb = verbsByLastWord.get(words.at(-1) ?? '')
  const subject = (verb ? words.slice(0, -1) : words).join(' ')
  return title ? `${title} (${subject})` : `${verb ?? 'Submit'} ${subject}`
}

export function summariseReading(path: string): string {
  const words = listPathWords(splitPath(path))
  if (words.at(-1) === 'print') return `Print ${words.slice(0, -1).join(' ')}`
  return `${path.includes('.') ? 'Download' : 'Read'} ${words.join(' ')}`
}
