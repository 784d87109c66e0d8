// Passages of an archived document that not every reader of it may read, such as what somebody earns.
import {translator} from '#core'

/** Control characters, which nobody can type into a form, delimit a passage's name and its text. */
const begin = '\u0001'
const of = '\u0002'
const end = '\u0003'
const passage = new RegExp(`${begin}([^${of}]*)${of}([^${end}]*)${end}`, 'g')

/**
 * Marks text as a restricted passage with the given name. Around a pasted table the delimiters get their own lines,
 * because delimiters inside its cells would leave a broken table when the passage is removed.
 */
export function withheld(what: string, text: string): string {
  const gap = text.includes('\t') ? '\n' : ''
  return `${begin}${what}${of}${gap}${text}${gap}${end}`
}

export const passagesIn = (text: string): {name: string; text: string}[] =>
  [...text.matchAll(passage)].map(([, name = '', text = '']) => ({name, text}))

/** Replaces the restricted passages that the user may not read with a 'withheld' notice. */
export const readBy = (text: string, may: (what: string) => boolean): string =>
  text.replace(passage, (_, what: string, text: string) => (may(what) ? text : translator('th')('print.withheld')))

const inAllTexts = <Model extends object>(model: Model, change: (text: string) => string): Model =>
  JSON.parse(JSON.stringify(model), (_, value) => (typeof value === 'string' ? change(value) : value))

/** Redacts the restricted passages that the user may not read in every string of a view model. */
export const modelReadBy = <Model extends object>(model: Model, may: (what: string) => boolean): Model =>
  inAllTexts(model, (text) => readBy(text, may))

/** Text that is never archived with a document, such as a sealed name, by the name of its placeholder passage. */
export type Fill = Readonly<Record<string, string>>

export const filled = (text: string, fill: Fill, write = (text: string) => text): string =>
  text.replace(passage, (whole, what: string) => (fill[what] === undefined ? whole : write(fill[what])))

export const filledIn = <Model extends object>(model: Model, fill: Fill): Model =>
  inAllTexts(model, (text) => filled(text, fill))
