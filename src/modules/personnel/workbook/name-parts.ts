// Splits a cell that combines a title, names and a national ID.
import {cleanText, englishTitles, splitTitle} from '#thai'

const nationalIdPattern = /\(?([\d๐-๙](?:[ \-‐-―−]?[\d๐-๙]){11,12})\)?/

export function splitNameAndNationalId(text: string): {name: string; nationalId?: string} {
  const clean = cleanText(text)
  const nationalId = nationalIdPattern.exec(clean)?.[1]
  return nationalId
    ? {name: cleanText(clean.replace(nationalIdPattern, '').replace(/^[ /,]+|(?<![ /,])[ /,]+$/g, '')), nationalId}
    : {name: clean}
}

/**
 * Matches professional titles, which the register does not store. They are split off so that the error message can name
 * them.
 */
const otherTitle = /^(นายแพทย์|นายสัตวแพทย์|แพทย์หญิง|(?:[ก-ฮ]{1,4}\. ?)+) ?(?=[ก-ไ])/

/**
 * Splits the title off a name. `own` is the title from a separate cell; if there is one, a name that merely starts like
 * a title stays whole.
 */
export function splitTitleAndName(name: string, own: string | undefined): {title?: string; rest: string} {
  const [taken = '', other] = otherTitle.exec(name) ?? []
  const split = other?.startsWith('นาย') ? null : splitTitle(name)
  if (own && split && englishTitles.includes(split.title)) return {rest: split.rest}
  if (own) return {rest: split && name.endsWith(` ${split.rest}`) ? split.title + split.rest : name}
  return split ?? (other ? {title: other.trim(), rest: name.slice(taken.length)} : {rest: name})
}

const beginsPost = /^(?:นัก|เจ้าพนักงาน|เจ้าหน้าที่|นายช่าง|พนักงาน|นิติกร|พยาบาล|เภสัชกร|หัวหน้า|ผู้อำนวยการ)/

/**
 * Splits a cell into title, first name, surname and national ID. The surname may have several words, such as `ณ
 * อยุธยา`, and ends where a note or position title begins.
 */
export function splitNameCell(text: string, title: string | undefined) {
  const {name, ...id} = splitNameAndNationalId(text)
  const {rest, ...titled} = splitTitleAndName(name, title)
  const [firstName = '', ...words] = rest.replace(/(?<=\S)[(*]/, ' $&').split(' ')
  const lines = text.split(/[\r\n]+/).slice(1)
  const firstWords = new Set(lines.map((line) => cleanText(line).split(' ')[0]))
  const beginsLine = (at: number) => ![words[at - 1], words[at]].includes('ณ') && firstWords.has(words[at])
  const end = words.findIndex((word, at) => at > 0 && (/^[(*/]/.test(word) || beginsPost.test(word) || beginsLine(at)))
  const after = end < 0 ? '' : words.splice(end).join(' ').replace(/^\/ ?/, '')
  const more = after === '' ? {} : beginsPost.test(after) ? {positionTitle: after} : {besideName: after}
  return {...id, ...titled, firstName, ...(words.length > 0 && {surname: words.join(' ')}), ...more}
}

export const hasTitleFirstNameAndSurname = (text: string): boolean => splitTitle(text)?.rest.includes(' ') ?? false
