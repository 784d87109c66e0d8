// Parses and validates the legal sections cited for an offence. Section 85 defines the serious offences (DS-03); the
// office lists the other sections in a setting.
import type {Message} from '#lib'
import {readSetting} from '#services/settings'
import {arabicDigits} from '#thai'
import type {DocketStepContext} from '../step/step.ts'

const seriousSection = '85'

/** The section of the anti-corruption act on unusual wealth (NC-05). */
export const unusualWealthLawSection = '122'

/**
 * Extracts each cited section with its clause from a text. For example, 'มาตรา ๘๒(๒) และ (๓)' gives `82 (2)` and `82
 * (3)`.
 */
export function parseCitedSections(text: string): string[] {
  const cited: string[] = []
  let section = ''
  for (const [, clause, number] of arabicDigits(text).matchAll(/\(\s*(\d+)\s*\)|(?:วรรค|พ\.ศ\.)\s*\d+|(\d+)/g)) {
    if (number) {
      section = number
      cited.push(number)
    } else if (clause && section) {
      if (cited.at(-1) === section) cited.pop()
      cited.push(`${section} (${clause})`)
    }
  }
  return cited
}

/**
 * Returns true if the text cites the section on serious offences. One such citation suffices, because a serious offence
 * may also cite the duty that was breached.
 */
const citesSerious = (text: string): boolean =>
  parseCitedSections(text).some((each) => each.split(' ')[0] === seriousSection)

/**
 * Loads the sections of law that may be cited for a serious offence, or for a minor one if `serious` is false. They
 * come from the setting `integrity.offenceSections`. The result is empty if the office has listed none.
 */
export async function loadOffenceSections(
  {db, today}: Pick<DocketStepContext, 'db' | 'today'>,
  serious: boolean,
): Promise<string[]> {
  const listed = await readSetting(db, 'integrity.offenceSections', today)
  return listed.flatMap(parseCitedSections).filter((each) => citesSerious(each) === serious)
}

export function validateOffenceSection(text: string, serious: boolean, listed: readonly string[] = []): Message | null {
  const cited = parseCitedSections(text)
  if (cited.length === 0) return {key: 'penalty.problem.noSection'}
  if (citesSerious(text) !== serious)
    return {key: `penalty.problem.${serious ? 'minorSection' : 'seriousSection'}`, values: {section: seriousSection}}
  const fits = listed.length === 0 || cited.some((each) => listed.includes(each))
  return fits ? null : {key: 'penalty.problem.unlistedSection', values: {listed: listed.join(', ')}}
}
