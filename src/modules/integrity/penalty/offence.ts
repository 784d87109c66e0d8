// The sections that an offence is cited by. Section 85 lists the serious ones (DS-03); the office lists the others.
import type {Message} from '#lib'
import {readSetting} from '#services/settings'
import {arabicDigits} from '#thai'
import type {At} from '../step/step.ts'

const seriousSection = '85'

/** Of the anti-corruption act (NC-05). */
export const wealthSection = '122'

/** Each section with its clause: 'มาตรา ๘๒(๒) และ (๓)' cites `82 (2)` and `82 (3)`. */
export function sectionsIn(text: string): string[] {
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

/** A serious offence may cite the duty that was broken as well, so one serious section decides. */
const citesSerious = (text: string): boolean => sectionsIn(text).some((each) => each.split(' ')[0] === seriousSection)

/** Those of the office's list that fit; none while it has listed none. */
export async function listedSections({db, today}: Pick<At, 'db' | 'today'>, serious: boolean): Promise<string[]> {
  const listed = await readSetting(db, 'integrity.offenceSections', today)
  return listed.flatMap(sectionsIn).filter((each) => citesSerious(each) === serious)
}

export function sectionProblem(text: string, serious: boolean, listed: readonly string[] = []): Message | null {
  const cited = sectionsIn(text)
  if (cited.length === 0) return {key: 'penalty.problem.noSection'}
  if (citesSerious(text) !== serious)
    return {key: `penalty.problem.${serious ? 'minorSection' : 'seriousSection'}`, values: {section: seriousSection}}
  const fits = listed.length === 0 || cited.some((each) => listed.includes(each))
  return fits ? null : {key: 'penalty.problem.unlistedSection', values: {listed: listed.join(', ')}}
}
