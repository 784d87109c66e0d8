// Determines which decoration class an official is eligible for in a year, or why none, from the eligibility table in
// force.

import type {Message} from '#lib'
import {normaliseForMatching} from '#lib/tables'
import {
  adjustStartForServiceBreaks,
  type Career,
  decorationClasses,
  decorationNames,
  serviceMedal,
} from '#modules/personnel'
import table from '#rules/parameters/decorations.json' with {type: 'json'}
import {addDays, addYears, buddhistEraYearOffset, type Day, yearOf} from '#thai'

/**
 * One set of conditions that qualifies an official for a class of royal decoration. All conditions in the set must be
 * met, but a class may have several alternative sets. `salary` is in baht.
 */
type ClassRequirement = {
  class: string
  levelYears?: number
  salary?: number
  salaryYears?: number
  after?: string
  afterYears?: number
}

type EligibilityTableVersion = {
  from: Day
  to: Day | null
  ceremony: string
  daysBefore: number
  serviceYears: Record<string, number>
  medalYears: number
  ladders: Record<string, ClassRequirement[]>
}

export const {citation} = table
const versions: readonly EligibilityTableVersion[] = table.versions

/** The eligibility criteria for one year. `countedOn` is the date by which the required years must be complete. */
export type DecorationCriteria = EligibilityTableVersion & {year: number; ceremonyOn: Day; countedOn: Day}

export function findDecorationCriteria(year: number): DecorationCriteria | null {
  const dayIn = ({ceremony}: EligibilityTableVersion) => `${year - buddhistEraYearOffset}-${ceremony}`
  const version = versions.find((each) => each.from <= dayIn(each) && dayIn(each) <= (each.to ?? '9'))
  return version
    ? {...version, year, ceremonyOn: dayIn(version), countedOn: addDays(dayIn(version), -version.daysBefore)}
    : null
}

const spellings = new Map(
  decorationNames.flatMap((name) =>
    [name, ...name.split(/[ ()]+/).filter(Boolean)].flatMap((each) => [
      [each, name] as const,
      [normaliseForMatching(each), name] as const,
    ]),
  ),
)

/** Returns the canonical name of a decoration from its full or abbreviated name, or null if it is not recognised. */
export const normaliseDecorationName = (text: string): string | null =>
  spellings.get(text) ??
  spellings.get(normaliseForMatching(text)) ??
  text
    .split(/[\s()]+/)
    .map((word) => spellings.get(normaliseForMatching(word)))
    .find(Boolean) ??
  null

const classRank = (text: string): number => decorationClasses.indexOf(normaliseDecorationName(text) ?? '')
const buddhistYear = (day: Day) => yearOf(day) + buddhistEraYearOffset
const reasonMessage = (key: string, values: Message['values'] = {}): Message => ({key: `decoration.why.${key}`, values})

/** Returns the highest decoration class in an official's file, or null if there is none. */
export const findHighestDecoration = ({decorations}: Career) =>
  decorations.filter(({name}) => classRank(name) >= 0).sort((a, b) => classRank(b.name) - classRank(a.name))[0] ?? null

/** Whether the official already has this decoration or a higher class. */
export const hasDecorationOrHigher = ({decorations}: Career, decoration: string): boolean =>
  decorations.some(({name}) =>
    decoration === serviceMedal
      ? normaliseDecorationName(name) === serviceMedal
      : classRank(name) >= classRank(decoration),
  )

/**
 * Returns the date on which `years` of service from `since` are complete: the day before the anniversary, postponed by
 * any breaks in service.
 */
const serviceCompletionDate = ({breaks = []}: Career, since: Day, years: number): Day =>
  addDays(addYears(adjustStartForServiceBreaks(since, breaks), years), -1)

/**
 * Describes the breaks in service that were subtracted from an official's years of service. Without this note, the
 * years would seem not to match the official's start date.
 */
const breakNotes = ({breaks = []}: Career): Message[] =>
  breaks.flatMap(({from, backOn}) => {
    if (backOn === null) return []
    return [from === null ? reasonMessage('breakUnknown', {backOn}) : reasonMessage('break', {from, backOn})]
  })

/**
 * The result of an eligibility check. `why` lists the conditions met or, if `decoration` is null, the reasons for
 * ineligibility.
 */
export type DecorationEligibility = {decoration: string | null; why: Message[]}

const findLadder = ({personnelType, grade}: Career, {ladders}: DecorationCriteria) =>
  ladders[grade ?? ''] ?? ladders[`${personnelType} ${grade}`] ?? ladders[personnelType]

/** Whether an official's eligibility can depend on how long a salary has been paid, and not only on its amount. */
export const dependsOnPayHistory = (career: Career, terms: DecorationCriteria): boolean =>
  findLadder(career, terms)?.some((step) => step.salaryYears && !hasDecorationOrHigher(career, step.class)) ?? false

export function checkRoyalOrderEligibility(career: Career, terms: DecorationCriteria): DecorationEligibility {
  const {grade, enteredOn} = career
  const ladder = findLadder(career, terms)
  const barred = listDisqualifications(career, terms)
  if (!ladder) return {decoration: null, why: [...barred, reasonMessage(grade ? 'noLadder' : 'noGrade')]}
  const above = ladder
    .filter((step) => !hasDecorationOrHigher(career, step.class))
    .sort((a, b) => classRank(a.class) - classRank(b.class))
    .map((step) => ({
      decoration: normaliseDecorationName(step.class),
      conditions: evaluateConditions(step, career, terms),
    }))
  const reached = above.findLast(({conditions}) => conditions.every(({met}) => met))
  if (reached && barred.length === 0)
    return {
      decoration: reached.decoration,
      why: [
        reasonMessage('entered', {day: enteredOn}),
        ...reached.conditions.map(({message}) => message),
        ...breakNotes(career),
      ],
    }
  const [next] = above
  if (!next) return {decoration: null, why: [reasonMessage('highest')]}
  const missing = next.conditions.filter(({met}) => !met).map(({message}) => message)
  return {
    decoration: null,
    why: [
      ...barred,
      ...(reached ? [] : [reasonMessage('next', {name: next.decoration ?? ''}), ...missing]),
      ...breakNotes(career),
    ],
  }
}

/**
 * Lists the reasons why an official cannot be nominated for any royal decoration this year, such as too short a service
 * or a recent penalty.
 */
function listDisqualifications(career: Career, {year, countedOn, serviceYears}: DecorationCriteria): Message[] {
  const years = serviceYears[career.personnelType] ?? 0
  const servedOn = serviceCompletionDate(career, career.enteredOn, years)
  const last = findHighestDecoration(career)
  const unread = career.decorations.find(
    ({name}) => normaliseDecorationName(name) === null && /ช้างเผือก|มงกุฎ/.test(name),
  )
  const penalty = career.penalties.find(({on, name}) => name !== 'ภาคทัณฑ์' && on > addYears(countedOn, -1))
  return [
    career.stands !== 'serves' && reasonMessage(career.stands),
    servedOn > countedOn && reasonMessage('service', {years, day: servedOn}),
    last && buddhistYear(last.on) >= year - 1 && reasonMessage('recent', {year: buddhistYear(last.on)}),
    penalty && reasonMessage('penalty', {day: penalty.on}),
    unread && reasonMessage('unread', {name: unread.name}),
  ].filter((each) => typeof each === 'object' && each !== null)
}

function evaluateConditions(step: ClassRequirement, career: Career, {year, countedOn}: DecorationCriteria) {
  const {levelSince, pay, decorations} = career
  const all: {met: boolean; message: Message}[] = []
  const add = (met: boolean, key: string, values: Message['values']) =>
    all.push({met, message: reasonMessage(met ? key : `${key}Not`, values)})
  function lasted(key: string, since: Day | null | undefined, years: number) {
    if (since) add(serviceCompletionDate(career, since, years) <= countedOn, key, {years, day: since})
    else all.push({met: false, message: reasonMessage('levelUnknown', {years})})
  }
  if (step.levelYears) lasted('level', levelSince, step.levelYears)
  if (step.salary) {
    const minSalary = step.salary * 100
    const below = pay.findIndex(({salary}) => (salary ?? 0) < minSalary)
    const since = pay
      .slice(0, below < 0 ? undefined : below)
      .map((each) => each.since)
      .sort()[0]
    add(since !== undefined, 'salary', {salary: minSalary})
    if (since && step.salaryYears) lasted('paid', since, step.salaryYears)
  }
  if (step.after) {
    const name = normaliseDecorationName(step.after) ?? ''
    const years = step.afterYears ?? 0
    const had = decorations.filter((each) => normaliseDecorationName(each.name) === name)
    add(
      had.some(({on}) => year - buddhistYear(on) >= years),
      'after',
      {name, years},
    )
  }
  return all
}

/**
 * Checks eligibility for the service medal. Returns null if the official is not a civil servant, has not served long
 * enough, or already has the medal.
 */
export function checkMedalEligibility(
  career: Career,
  {medalYears: years, ceremonyOn}: DecorationCriteria,
): DecorationEligibility | null {
  const {personnelType, enteredOn, stands, penalties} = career
  if (
    personnelType !== 'ข้าราชการ' ||
    serviceCompletionDate(career, enteredOn, years) > ceremonyOn ||
    hasDecorationOrHigher(career, serviceMedal)
  )
    return null
  const barred = [
    ...(stands === 'serves' ? [] : [reasonMessage(stands)]),
    ...penalties.slice(0, 1).map(({on}) => reasonMessage('penalty', {day: on})),
  ]
  if (barred.length > 0) return {decoration: null, why: [reasonMessage('next', {name: serviceMedal}), ...barred]}
  return {decoration: serviceMedal, why: [reasonMessage('medal', {years, day: enteredOn}), ...breakNotes(career)]}
}
