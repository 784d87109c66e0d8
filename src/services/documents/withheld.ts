// Marks restricted passages in archived documents, such as a salary, and hides them from users who may not read them.
import {translator} from '#core'

/**
 * A restricted passage is stored as `begin`, its name, `separator`, its text and `end`. These markers are control
 * characters, so that users cannot type them into a form.
 */
const begin = '\u0001'
const separator = '\u0002'
const end = '\u0003'
const passage = new RegExp(`${begin}([^${separator}]*)${separator}([^${end}]*)${end}`, 'g')

/**
 * Wraps text in markers, so that it can be hidden from users who may not read `passageName`. If the text contains a
 * pasted table, the markers go on their own lines. Markers inside table cells would leave a broken table when the
 * passage is hidden.
 */
export function markRestrictedPassage(passageName: string, text: string): string {
  const gap = text.includes('\t') ? '\n' : ''
  return `${begin}${passageName}${separator}${gap}${text}${gap}${end}`
}

export const listWithheldPassages = (text: string): {name: string; text: string}[] =>
  [...text.matchAll(passage)].map(([, name = '', text = '']) => ({name, text}))

/**
 * Replaces the restricted passages that the user may not read with a 'withheld' notice.
 * @param announced collects the names that have had their notice. If given, later passages of those names are removed.
 */
export const redactPassages = (text: string, may: (passageName: string) => boolean, announced?: Set<string>): string =>
  text.replace(passage, (_, passageName: string, text: string) => {
    if (may(passageName)) return text
    if (announced?.has(passageName)) return ''
    announced?.add(passageName)
    return translator('th')('print.withheld')
  })

/** Returns a copy of a view model or a document in which every string has passed through `change`. */
export const mapStrings = <Model extends object>(model: Model, change: (text: string) => string): Model =>
  JSON.parse(JSON.stringify(model), (_, value) => (typeof value === 'string' ? change(value) : value))

/** Redacts the restricted passages that the user may not read in every string of a view model. */
export const redactModelPassages = <Model extends object>(
  model: Model,
  may: (passageName: string) => boolean,
  announced?: Set<string>,
): Model => mapStrings(model, (text) => redactPassages(text, may, announced))

/**
 * Sensitive text that is inserted when a document is shown but is never archived, such as a complainant's protected
 * name. Each key is the name of a placeholder in the archived document.
 */
export type RestrictedPassageTexts = Readonly<Record<string, string>>

export const fillRestrictedPassages = (
  text: string,
  fill: RestrictedPassageTexts,
  write = (text: string) => text,
): string =>
  text.replace(passage, (whole, passageName: string) =>
    fill[passageName] === undefined ? whole : write(fill[passageName]),
  )

export const fillRestrictedPassagesInModel = <Model extends object>(
  model: Model,
  fill: RestrictedPassageTexts,
): Model => mapStrings(model, (text) => fillRestrictedPassages(text, fill))
