// Names of people: which characters they may contain, and how their parts are joined.
import type {Message} from '#lib'
import {cleanText} from './clean-text.ts'
import {englishTitles} from './title.ts'

export type ParsedPersonName = {ok: true; name: string} | {ok: false; problem: Message}

const maxNameLength = 255
const invalidCharacter = /[^\p{L}\p{M} .\-'’()[\]{}（）［］]/u
const opening = /^['’([{（［]?\p{L}/u

/** Reads a name of at most 255 characters: letters and marks of any script, spaces, `.`, `-`, `'` and brackets. */
export function readPersonName(text: string): ParsedPersonName {
  const name = cleanText(text)
  if (name === '') return {ok: false, problem: {key: 'person.name.missing'}}
  const found = invalidCharacter.exec(name)
  if (found)
    return {ok: false, problem: {key: 'person.name.characters', values: {character: describeCharacter(found[0])}}}
  if (!opening.test(name)) return {ok: false, problem: {key: 'person.name.noLetter'}}
  const length = [...name].length
  if (length > maxNameLength)
    return {ok: false, problem: {key: 'person.name.tooLong', values: {length, longest: maxNameLength}}}
  return {ok: true, name}
}

/** Formats a character for an error message. An invisible character is shown as its code point. */
const describeCharacter = (character: string): string =>
  /[\p{C}\p{Z}]/u.test(character)
    ? `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`
    : character

/** Joins the parts of a name. Only an English title is followed by a space: `นายสมชาย ใจดี`, `Mr Somchai Chaidi`. */
export const fullName = (person: {title: string; firstName: string; surname: string}): string =>
  `${person.title}${englishTitles.includes(person.title) ? ' ' : ''}${person.firstName} ${person.surname}`.trim()
