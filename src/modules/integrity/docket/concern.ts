// Whom a docket concerns: the accused, their kin, and whoever the complainant names.

import type {Reader} from '#core'
import {matchInterestConflicts} from '#modules/committee'
import {listOfficialRelatives, type Relative} from '#modules/personnel'
import {buildNormalisedSearchText, type Day, isSameFullName, nameWithoutAnyTitle} from '#thai'
import type {CaseManagerRole} from './docket.ts'
import type {Dossier} from './dossier.ts'
import type {DocketAccessBarTable, PersonReference} from './tables.ts'

/**
 * A senior official who could receive dockets or their documents. `holds` lists the positions that the official
 * currently occupies. It is empty for someone who only acts for another official or has not yet taken office.
 */
export type DocketOfficeHolder = PersonReference & {
  holds: CaseManagerRole[]
  /**
   * The roles assigned to this person's user account. Holding a position (`holds`) is not enough to become a case
   * manager; the account must have the role.
   */
  roles: CaseManagerRole[]
  lastSignInAt?: string | null
}

export type DocketAccessBarReason = DocketAccessBarTable['why']

export function isSameDocketPerson(one: PersonReference, other: PersonReference): boolean {
  if (one.accountId !== null && one.accountId === other.accountId) return true
  if (one.officialId !== null && other.officialId !== null) return one.officialId === other.officialId
  return (one.accountId === null || other.accountId === null) && isSameFullName(one.name, other.name)
}

export const isBarredFromDocket = ({bars}: Pick<Dossier, 'bars'>, person: PersonReference): boolean =>
  bars.some((bar) => bar.liftedReason === null && isSameDocketPerson(bar, person))

const positionPatterns: Record<CaseManagerRole, RegExp> = {
  'hr-head': /(หัวหน้า|ผู้อำนวยการ|ผอ\.?|หน\.?).{0,24}(ทรัพยากรบุคคล|ฝ่ายบุคคล|งานบุคคล)/,
  'head-of-office': /(หัวหน้า|หน\.?)(สำนักงานจังหวัด|สนจ)/,
  'deputy-governor': /รอง(ผู้ว่า|ผวจ)/,
  governor: /(?<!รอง)(ผู้ว่า|ผวจ|พ่อเมือง)/,
  'chief-auditor': /(หัวหน้า|ผู้อำนวยการ|ผอ\.?|หน\.?).{0,12}ตรวจสอบภายใน/,
}

export const mentionsPosition = (against: string | null, desk: CaseManagerRole): boolean =>
  positionPatterns[desk].test(buildNormalisedSearchText(against ?? ''))

/** Caches normalised names, because the same few people are searched for in thousands of dockets. */
const normalisedNameCache = new WeakMap<object, string>()

/** Whether a person's full name occurs in a text normalised by `buildNormalisedSearchText`. A one-word name never matches. */
export function mentionsFullName(written: string, person: {name: string}): boolean {
  if (!normalisedNameCache.has(person)) {
    const bare = nameWithoutAnyTitle(person.name)
    normalisedNameCache.set(person, bare.includes(' ') ? buildNormalisedSearchText(bare) : '')
  }
  const name = normalisedNameCache.get(person)
  return Boolean(name) && written.includes(name ?? '')
}

/**
 * Returns a function that tests whether a complaint mentions a person. The person's name may appear anywhere in the
 * complainant's text, but a job title counts only in `against`, the field that says who is accused. Text written by
 * staff is not searched, because it routinely names the people working on the docket.
 */
function createMentionTest({
  docket,
  steps,
}: Dossier): (person: PersonReference & Partial<DocketOfficeHolder>) => boolean {
  const {title, what, whenWhere, evidence, witnesses} = docket
  const added = steps.flatMap(({kind, words: text}) => (kind === 'added' ? (text ?? []) : []))
  const against = buildNormalisedSearchText(docket.against ?? '')
  // Removing whitespace first lets `buildNormalisedSearchText` skip its slow cleaning.
  const written = buildNormalisedSearchText(
    [against, title, what, whenWhere, evidence, witnesses, ...added].join('').replace(/\s+/g, ''),
  )
  return (person) =>
    (person.holds ?? []).some((desk) => positionPatterns[desk].test(against)) || mentionsFullName(written, person)
}

/**
 * Lists the people whom the complaint's `against` text identifies. They are known before anyone is entered as accused.
 */
function listComplaintTargets(
  {docket}: Dossier,
  people: readonly (PersonReference & Partial<DocketOfficeHolder>)[],
  relatives: readonly Relative[],
) {
  if (docket.against === null) return []
  const against = buildNormalisedSearchText(docket.against)
  return [
    ...people.filter(
      (one) => one.holds?.some((desk) => positionPatterns[desk].test(against)) || mentionsFullName(against, one),
    ),
    ...relatives.filter((one) => mentionsFullName(against, one)).map(({name}) => ({officialId: null, name})),
  ]
}

export const collectOfficialIds = (people: readonly {officialId: string | null}[]): string[] => [
  ...new Set(people.flatMap(({officialId}) => officialId ?? [])),
]

/**
 * Returns, for each person, the reason to bar them from the docket, or null. `relatives` come from the personnel files
 * of these people and of the accused. If a person's bar was deliberately lifted, the same reason is not returned for
 * that person again.
 */
export function determineDocketExclusionReasons(
  dossier: Dossier,
  people: readonly PersonReference[],
  relatives: readonly Relative[],
): (DocketAccessBarReason | null)[] {
  const seats = people.map(({officialId, accountId, name}, at) => ({officialId, accountId, name, id: String(at)}))
  const conflicts = matchInterestConflicts(seats, dossier.accused, relatives)
  const ofMeant = matchInterestConflicts(seats, listComplaintTargets(dossier, people, relatives), relatives)
  const isNamed = createMentionTest(dossier)
  return people.map((person, at) => {
    const own = dossier.bars.filter((bar) => isSameDocketPerson(bar, person))
    const ground = conflicts.find(({memberId}) => memberId === String(at))?.ground
    if (ground === 'party') return 'accused'
    const isKin = ground || ofMeant.some((each) => each.memberId === String(at) && each.ground !== 'party')
    const found = [isKin && ('kin' as const), isNamed(person) && ('named' as const)]
    const fresh = found.find((why) => why && !own.some((bar) => bar.why === why))
    return own.find(({liftedReason}) => liftedReason === null)?.why ?? (fresh || null)
  })
}

/**
 * Returns, for each person, why they must be denied access to the disciplinary case, or null if there is no reason. It
 * first loads the family relationships of these people and of the accused.
 */
export const loadDocketExclusionReasons = async (
  {db, today}: {db: Reader; today: Day},
  dossier: Dossier,
  people: readonly PersonReference[],
) =>
  determineDocketExclusionReasons(
    dossier,
    people,
    await listOfficialRelatives(db, collectOfficialIds([...people, ...dossier.accused]), today),
  )
