// Checks that a document for the accused does not identify the complainant or a witness. The text is never compared
// with the complainant's encrypted name, because an officer could then try names until one was rejected. Instead, for
// any unrecognised name in the text, the officer must confirm that it is not the complainant's or a witness's.
import type {Problem} from '#lib'
import {buildNormalisedSearchText, cleanText, nameWithoutTitle} from '#thai'
import type {Dossier} from '../docket/dossier.ts'
import {buildInquiryProblem} from './appointees.ts'
import {filterStepsByKind} from './members.ts'

const titlePattern =
  '(?:นางสาว|น\\.ส\\.|นาง|(?<!ท|เจ้า)นาย(?!อำเภอ|จ้าง|ทะเบียน|ช่าง|หน้า|ตรวจ|ด่าน|กรัฐ|กเทศ|กองค์|ก อบ)|ด\\.[ชญ]\\.|เด็กชาย|เด็กหญิง)'
const thaiWordPattern = '[\\u0e01-\\u0e4e]+'
const titledNamePattern = new RegExp(`${titlePattern} ?(${thaiWordPattern})(?: (${thaiWordPattern}))?`, 'g')

/**
 * Extracts likely personal names from a text: any name that follows a title, and any list entry that consists of two
 * words.
 */
function extractNames(text: string): string[] {
  const entries = text.split(/[\n,;]| และ ?/).map((entry) => cleanText(entry.replace(/^\s*[\d๐-๙]+[.)]/, '')))
  const called = entries.flatMap((entry) => [...entry.matchAll(titledNamePattern)].map(([whole]) => whole))
  return [
    ...called,
    ...entries.filter((entry) => new RegExp(`^${thaiWordPattern} ${thaiWordPattern}$`).test(entry)),
  ].map(nameWithoutTitle)
}

/**
 * Removes the names, positions and agencies of the accused from a text, because a witness may have the same first name
 * or position.
 */
function removeAccusedDetails({accused}: Dossier, text: string): string {
  const own = accused
    .flatMap(({name, post, agency}) => [name, nameWithoutTitle(name), post ?? '', agency ?? ''])
    .filter(Boolean)
  return own.reduce((rest, each) => rest.replaceAll(cleanText(each), '|'), cleanText(text))
}

/** Returns the name, position or address of a witness in the docket, if the text contains one. */
function findWitnessMention(dossier: Dossier, text: string): string | undefined {
  const heard = filterStepsByKind(dossier, 'statement').flatMap(({details}) => details.witness ?? [])
  const names = [...heard.map(({name}) => nameWithoutTitle(name)), ...extractNames(dossier.docket.witnesses ?? '')]
  const rest = removeAccusedDetails(dossier, text)
  const firstNames = [...rest.matchAll(titledNamePattern)].map(([, first]) => first)
  const written = buildNormalisedSearchText(rest)
  const isMentioned = (phrase: string | null) =>
    phrase?.match(/\S \S|\S{12}/) && written.includes(buildNormalisedSearchText(phrase))
  return (
    names.find((name) => isMentioned(name) || firstNames.includes(name.split(' ')[0])) ??
    heard.flatMap(({post, address}) => [post, address]).find(isMentioned) ??
    undefined
  )
}

/**
 * Validates that the texts, keyed by form field, identify no witness. Other names are accepted only if `checked` is
 * true, meaning that the user confirmed that they belong to neither the complainant nor a witness.
 */
export function validateWitnessAnonymity(
  dossier: Dossier,
  texts: Record<string, string | null>,
  checked: boolean,
): Problem[] {
  return Object.entries(texts).flatMap(([field, text]) => {
    const witness = findWitnessMention(dossier, text ?? '')
    if (witness) return buildInquiryProblem(field, 'namesWitness', {name: witness})
    const [other] = removeAccusedDetails(dossier, text ?? '').match(titledNamePattern) ?? []
    return other && !checked ? buildInquiryProblem(field, 'namesSomebody', {name: other.slice(0, 60)}) : []
  })
}

/**
 * Lists the parts of a text that may identify a person. These are names preceded by an honorific such as นาย (Mr), and
 * any mention of a witness's name, position or address.
 */
export const listMentionedPeople = (dossier: Dossier, text: string): string[] => [
  ...(cleanText(text).match(titledNamePattern) ?? []),
  ...[findWitnessMention(dossier, text) ?? []].flat(),
]
