// Finds the people whom a text for the accused identifies, without opening the complainant's sealed identity. A witness
// is refused. Any other name or contact detail needs the officer's confirmation.
import type {Problem} from '#lib'
import {arabicDigits, buildNormalisedSearchText, cleanText, nameWithoutAnyTitle} from '#thai'
import type {Dossier} from '../docket/dossier.ts'
import {buildInquiryProblem} from './appointees.ts'
import {filterStepsByKind} from './members.ts'

const titlePattern =
  '(?:นางสาว|น\\.ส\\.|นาง|(?<!ท|เจ้า)นาย(?!อำเภอ|จ้าง|ทะเบียน|ช่าง|หน้า|ตรวจ|ด่าน|กรัฐ|กเทศ|กองค์|ก อบ)|ด\\.[ชญ]\\.|เด็กชาย|เด็กหญิง)'
const thaiWordPattern = '[\\u0e01-\\u0e4e]+'
const latinNamePattern = '\\p{Lu}[\\p{Script=Latin}-]+'
const englishTitles = 'Mrs?|MRS?|mrs?|Ms|MS|ms|Miss|MISS|Dr|DR|Khun|KHUN|khun'
const titledNamePattern = new RegExp(
  `(?:${titlePattern} ?(${thaiWordPattern})(?: ${thaiWordPattern})?|(?:${titlePattern} ?|\\b(?:${englishTitles})(?:\\. ?| ))(${latinNamePattern})(?: ${latinNamePattern})?)`,
  'gu',
)

/** Matches a Thai telephone number or an email address, in a text with Arabic digits. */
const contactPattern =
  /(?<![\w/.,])(?:\+66[ -]?|0)(?:[689](?:[ .-]?\d){8}|[2-57](?:[ -]?\d){7})(?![\w/])|[\w.+-]{1,64}@[\w-]{1,64}\.[\w.-]{2,64}/

/**
 * Extracts likely personal names from a text: any name that follows a title, and any list entry that consists of two
 * words.
 */
function extractNames(text: string): string[] {
  const entries = text.split(/[\n,;]| และ ?/).map((entry) => cleanText(entry.replace(/^\s*[\d๐-๙]+[.)]/, '')))
  const called = entries.flatMap((entry) => [...entry.matchAll(titledNamePattern)].map(([whole]) => whole))
  return [
    ...called,
    ...entries.filter((entry) =>
      new RegExp(`^(?:${thaiWordPattern} ${thaiWordPattern}|${latinNamePattern} ${latinNamePattern})$`, 'u').test(
        entry,
      ),
    ),
  ].map(nameWithoutAnyTitle)
}

/**
 * Removes the names, positions and agencies of the accused from a text, because a witness may have the same first name
 * or position.
 */
function removeAccusedDetails({accused}: Dossier, text: string): string {
  const own = accused
    .flatMap(({name, post, agency}) => [name, nameWithoutAnyTitle(name), post ?? '', agency ?? ''])
    .filter(Boolean)
  return own.reduce((rest, each) => rest.replaceAll(cleanText(each), '|'), cleanText(text))
}

/** Lists the people whose part in the case the accused knows: the accused and the members of an inquiry committee. */
export const listKnownNames = (dossier: Dossier): string[] =>
  [
    ...dossier.accused,
    ...filterStepsByKind(dossier, 'inquiry-ordered', 'members-changed').flatMap(({details}) => details.members),
  ].map(({name}) => name)

export const removeKnownPeople = (dossier: Dossier, text: string): string =>
  listKnownNames(dossier)
    .flatMap((name) => [cleanText(name), nameWithoutAnyTitle(name)])
    .filter(Boolean)
    .reduce((rest, name) => rest.replaceAll(name, '|'), removeAccusedDetails(dossier, text))

/** Returns the first name with a title, telephone number or email address in a text that is not a known person's. */
export function findUnknownPerson(dossier: Dossier, text: string): string | undefined {
  const rest = removeKnownPeople(dossier, text)
  return (rest.match(titledNamePattern) ?? contactPattern.exec(arabicDigits(rest)))?.[0].slice(0, 60)
}

/** Returns the name, position or address of a witness in the docket, if the text contains one. */
function findWitnessMention(dossier: Dossier, text: string): string | undefined {
  const heard = filterStepsByKind(dossier, 'statement').flatMap(({details}) => details.witness ?? [])
  const names = [...heard.map(({name}) => nameWithoutAnyTitle(name)), ...extractNames(dossier.docket.witnesses ?? '')]
  const rest = removeAccusedDetails(dossier, text)
  const firstNames = [...rest.matchAll(titledNamePattern)].map(([, thai, latin]) => thai ?? latin)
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
    const name = checked ? undefined : findUnknownPerson(dossier, text ?? '')
    return name ? buildInquiryProblem(field, 'namesSomebody', {name}) : []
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
