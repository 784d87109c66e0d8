// The time that a civil servant must serve in a level before a promotion (PR-01 to PR-04).
import type {RuleParametersAndEvaluator} from '#core/rules'
import {addYears, type Day} from '#thai'
import {educationLevels, getHighestEducationLevel} from '../entry/education.ts'
import type {PersonnelEntry} from '../entry/entry.ts'
import {civilServant} from '../official/official.ts'

export const promotionTimeRuleId = 'civil-service/promotion-time-in-level'

/** The levels of education, highest first. The files count ปวท. (`technical`) as a diploma, but it needs a year more. */
export const promotionDegrees = educationLevels.flatMap((level) => (level === 'diploma' ? [level, 'technical'] : level))

export const promotionDegreeKeys: Record<string, string> = {
  ...Object.fromEntries(educationLevels.map((level) => [level, `entry.value.educationLevel.${level}`])),
  technical: 'eligibility.technical',
}

/** Returns the highest degree that an official has on a day, or null if the file does not name one. */
export function findPromotionDegree(
  freeText: string | null,
  entries: readonly Pick<PersonnelEntry, 'validFrom' | 'details'>[],
  day: Day,
): string | null {
  const degrees = entries.filter(({validFrom}) => (validFrom ?? '') <= day)
  const level = getHighestEducationLevel(freeText, degrees)
  if (level !== 'diploma') return level === 'other' ? null : level
  const names = [freeText, ...degrees.map(({details}) => details.degree)].join(' ')
  if (/ปวส|ชั้นสูง|อนุปริญญา/.test(names)) return level
  if (/ปวท|วิชาชีพเทคนิค/.test(names)) return 'technical'
  // 'Below a degree' does not say which certificate.
  return degrees.some(({details}) => details.educationLevel === level) ? level : null
}

export const eligibilityStates = ['eligible', 'undecided', 'not-yet', 'retires-first'] as const

type Career = {positionLevel: string | null; levelSince: Day | null; degree: string | null; retiresOn: Day | null}

/** `years` and `eligibleFrom` are null where they depend on what is not recorded. */
export type Eligibility = {state: (typeof eligibilityStates)[number]; years: number | null; eligibleFrom: Day | null}

/**
 * Finds the fewest and the most years that the rule requires on a day. They differ if the degree is unknown and matters.
 * The rule is tried with each of its numbers, so that its conditions are not written a second time.
 */
function findRequiredYears(law: RuleParametersAndEvaluator, {positionLevel, degree}: Career, day: Day) {
  const facts = {personnelType: civilServant, raisesLevel: true, fromLevel: positionLevel, effectiveOn: day}
  const numbers = Object.values(law.periods.findLast(({from}) => from <= day)?.parameters ?? {}).map(Number)
  const listYears = (...outcomes: string[]) =>
    numbers.filter((years) =>
      outcomes.includes(
        law.evaluate({...facts, ...(degree && {degree}), levelSince: addYears(day, -years)}, day).outcome,
      ),
    )
  const enough = listYears('met')
  return enough.length > 0 ? {fewest: Math.min(...listYears('met', 'undecided')), most: Math.min(...enough)} : null
}

/**
 * Returns a function that says from when an official has served long enough, by the rule as it stands on `day`. The
 * function returns null for a level that has no minimum time.
 */
export function createEligibilityFinder(law: RuleParametersAndEvaluator, day: Day) {
  const required = new Map<string, ReturnType<typeof findRequiredYears>>()
  return (career: Career): Eligibility | null => {
    const {positionLevel, degree, levelSince, retiresOn} = career
    const range = required.getOrInsertComputed(`${positionLevel} ${degree}`, () => findRequiredYears(law, career, day))
    if (!range) return null
    const earliest = levelSince && addYears(levelSince, range.fewest)
    const latest = levelSince && addYears(levelSince, range.most)
    const known =
      range.fewest === range.most ? {years: range.most, eligibleFrom: latest} : {years: null, eligibleFrom: null}
    if (retiresOn && (retiresOn <= day || retiresOn <= (earliest ?? ''))) return {...known, state: 'retires-first'}
    if (latest && latest <= day) return {...known, state: 'eligible'}
    return {...known, state: earliest && earliest > day ? 'not-yet' : 'undecided'}
  }
}
