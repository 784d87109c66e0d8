// Determines which decoration class an official is eligible for in a year, or why none, from the eligibility table in
// force.

import type {Message} from '#lib'
import {wordKey} from '#lib/tables'
import {type Career, countedFrom, decorationClasses, decorationNames, serviceMedal} from '#modules/personnel'
import table from '#rules/parameters/decorations.json' with {type: 'json'}
import {addDays, addYears, buddhistOffset, type Day, yearOf} from '#thai'

/**
 * One way to qualify for a class, all of whose conditions must be met. A class may have several alternatives. `salary`
 * is in baht.
 */
type Step = {
  class: string
  levelYears?: number
  salary?: number
  salaryYears?: number
  after?: string
  afterYears?: number
}

type Version = {
  from: Day
  to: Day | null
  ceremony: string
  daysBefore: number
  serviceYears: Record<string, number>
  medalYears: number
  ladders: Record<string, Step[]>
}

export const {citation} = table
const versions: readonly Version[] = table.versions

/** The eligibility criteria for one year. `countedOn` is the date by which the required years must be complete. */
export type Terms = Version & {year: number; ceremonyOn: Day; countedOn: Day}

export function termsOf(year: number): Terms | null {
  const dayIn = ({ceremony}: Version) => `${year - buddhistOffset}-${ceremony}`
  const version = versions.find((each) => each.from <= dayIn(each) && dayIn(each) <= (each.to ?? '9'))
  return version
    ? {...version, year, ceremonyOn: dayIn(version), countedOn: addDays(dayIn(version), -version.daysBefore)}
    : null
}

const spellings = new Map(
  decorationNames.flatMap((name) =>
    [name, ...name.split(/[ ()]+/).filter(Boolean)].flatMap((each) => [
      [each, name] as const,
      [wordKey(each), name] as const,
    ]),
  ),
)

/** Returns the canonical name of a decoration from its full or abbreviated name, or null if it is not recognised. */
export const usualName = (text: string): string | null =>
  spellings.get(text) ??
  spellings.get(wordKey(text)) ??
  text
    .split(/[\s()]+/)
    .map((word) => spellings.get(wordKey(word)))
    .find(Boolean) ??
  null

const rankOf = (text: string): number => decorationClasses.indexOf(usualName(text) ?? '')
const buddhistYear = (day: Day) => yearOf(day) + buddhistOffset
const why = (key: string, values: Message['values'] = {}): Message => ({key: `decoration.why.${key}`, values})

/** Returns the highest decoration class in an official's file, or null if there is none. */
export const highestOf = ({decorations}: Career) =>
  decorations.filter(({name}) => rankOf(name) >= 0).sort((a, b) => rankOf(b.name) - rankOf(a.name))[0] ?? null

/** Whether the official already has this decoration or a higher class. */
export const holds = ({decorations}: Career, decoration: string): boolean =>
  decorations.some(({name}) =>
    decoration === serviceMedal ? usualName(name) === serviceMedal : rankOf(name) >= rankOf(decoration),
  )

/**
 * Returns the date on which `years` of service from `since` are complete: the day before the anniversary, postponed by
 * any breaks in service.
 */
const fullOn = ({breaks = []}: Career, since: Day, years: number): Day =>
  addDays(addYears(countedFrom(since, breaks), years), -1)

/** Describes the breaks in service that were deducted, because the start date alone would not explain the result. */
const breakNotes = ({breaks = []}: Career): Message[] =>
  breaks.flatMap(({from, backOn}) => {
    if (backOn === null) return []
    return [from === null ? why('breakUnknown', {backOn}) : why('break', {from, backOn})]
  })

/**
 * The result of an eligibility check. `why` lists the conditions met or, if `decoration` is null, the reasons for
 * ineligibility.
 */
export type Verdict = {decoration: string | null; why: Message[]}

export function orderFor(career: Career, terms: Terms): Verdict {
  const {personnelType, grade, enteredOn} = career
  const {ladders} = terms
  const ladder = ladders[grade ?? ''] ?? ladders[`${personnelType} ${grade}`] ?? ladders[personnelType]
  const barred = barsOf(career, terms)
  if (!ladder) return {decoration: null, why: [...barred, why(grade ? 'noLadder' : 'noGrade')]}
  const above = ladder
    .filter((step) => !holds(career, step.class))
    .sort((a, b) => rankOf(a.class) - rankOf(b.class))
    .map((step) => ({decoration: usualName(step.class), conditions: conditionsOf(step, career, terms)}))
  const reached = above.findLast(({conditions}) => conditions.every(({met}) => met))
  if (reached && barred.length === 0)
    return {
      decoration: reached.decoration,
      why: [why('entered', {day: enteredOn}), ...reached.conditions.map(({message}) => message), ...breakNotes(career)],
    }
  const [next] = above
  if (!next) return {decoration: null, why: [why('highest')]}
  const missing = next.conditions.filter(({met}) => !met).map(({message}) => message)
  return {
    decoration: null,
    why: [
      ...barred,
      ...(reached ? [] : [why('next', {name: next.decoration ?? ''}), ...missing]),
      ...breakNotes(career),
    ],
  }
}

/** Lists the reasons that disqualify an official from every class. */
function barsOf(career: Career, {year, countedOn, serviceYears}: Terms): Message[] {
  const years = serviceYears[career.personnelType] ?? 0
  const servedOn = fullOn(career, career.enteredOn, years)
  const last = highestOf(career)
  const unread = career.decorations.find(({name}) => usualName(name) === null && /ช้างเผือก|มงกุฎ/.test(name))
  const penalty = career.penalties.find(({on, name}) => name !== 'ภาคทัณฑ์' && on > addYears(countedOn, -1))
  return [
    career.stands !== 'serves' && why(career.stands),
    servedOn > countedOn && why('service', {years, day: servedOn}),
    last && buddhistYear(last.on) >= year - 1 && why('recent', {year: buddhistYear(last.on)}),
    penalty && why('penalty', {day: penalty.on}),
    unread && why('unread', {name: unread.name}),
  ].filter((each) => typeof each === 'object' && each !== null)
}

function conditionsOf(step: Step, career: Career, {year, countedOn}: Terms) {
  const {levelSince, pay, decorations} = career
  const all: {met: boolean; message: Message}[] = []
  const add = (met: boolean, key: string, values: Message['values']) =>
    all.push({met, message: why(met ? key : `${key}Not`, values)})
  function lasted(key: string, since: Day | null | undefined, years: number) {
    if (since) add(fullOn(career, since, years) <= countedOn, key, {years, day: since})
    else all.push({met: false, message: why('levelUnknown', {years})})
  }
  if (step.levelYears) lasted('level', levelSince, step.levelYears)
  if (step.salary) {
    const least = step.salary * 100
    const below = pay.findIndex(({salary}) => (salary ?? 0) < least)
    const since = pay
      .slice(0, below < 0 ? undefined : below)
      .map((each) => each.since)
      .sort()[0]
    add(since !== undefined, 'salary', {salary: least})
    if (since && step.salaryYears) lasted('paid', since, step.salaryYears)
  }
  if (step.after) {
    const name = usualName(step.after) ?? ''
    const years = step.afterYears ?? 0
    const had = decorations.filter((each) => usualName(each.name) === name)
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
export function medalFor(career: Career, {medalYears: years, ceremonyOn}: Terms): Verdict | null {
  const {personnelType, enteredOn, stands, penalties} = career
  if (personnelType !== 'ข้าราชการ' || fullOn(career, enteredOn, years) > ceremonyOn || holds(career, serviceMedal))
    return null
  const barred = [
    ...(stands === 'serves' ? [] : [why(stands)]),
    ...penalties.slice(0, 1).map(({on}) => why('penalty', {day: on})),
  ]
  if (barred.length > 0) return {decoration: null, why: [why('next', {name: serviceMedal}), ...barred]}
  return {decoration: serviceMedal, why: [why('medal', {years, day: enteredOn}), ...breakNotes(career)]}
}
