import {
  type Argument,
  conditionsOf,
  type Facts,
  isParameter,
  isReference,
  leavesOf,
  type Operand,
  type Reference,
  type Subject,
  stepsOf,
  type Value,
  type Version,
} from '#core/rules'
import {closuresOf, type Period, readFacts, type Standing} from '#core/rules/engine'
import {addDays, bangkokDay, type Calendar, type Day, isDay} from '#thai'

/** The sentinel recheck date of a result that must be recalculated every day. */
export const everyDay: Day = '0001-01-01'

/**
 * How a rule version depends on the calendar. `days` holds the dates with which the check date is compared. `always` is
 * true if those dates cannot be determined.
 */
type Watched = {days: readonly Operand[]; always: boolean}

const asOfName = 'asOf'
const watched = new WeakMap<Version, Watched>()

/** A record's facts on a date. `given` holds the facts as recorded, and `facts` holds them as of that date. */
export type Recorded = Standing & {given: Facts}

/** Returns a record's facts as of a date, or null if the facts are invalid. */
export function standingOf(subject: Subject, input: Facts, asOf: Day, calendar: Calendar): Recorded | null {
  const read = readFacts(subject, input, asOf)
  return read.ok ? {asOf, calendar, given: input, facts: read.facts} : null
}

/**
 * Returns the earliest event date in the facts that lies after the check date, or null if there is none. The facts
 * change on that date.
 */
export function nextEvent(subject: Subject, {given: input, asOf}: Recorded): Day | null {
  let first: Day | null = null
  for (const [name, fact] of Object.entries(subject.facts)) {
    const value = input[name]
    if (fact.type === 'date' && !fact.plan) first = earlier(first, value, asOf)
    if (fact.type === 'instant' && typeof value === 'string') first = earlier(first, bangkokDay(value), asOf)
  }
  return first
}

/**
 * Returns the first date on which the result could change with the passing of time alone, given the same facts,
 * parameters and holidays. Returns null if it never can, and `recheckDaily` if the date cannot be determined.
 */
export function againOn(periods: readonly Period[], standing: Recorded, event: Day | null): Day | null {
  let first = event
  for (const {version, parameters, from, to} of periods) {
    const {days, always} = watchedIn(version)
    if (always) return everyDay
    first = earlier(first, from, standing.asOf)
    if (to !== null) first = earlier(first, addDays(to, 1), standing.asOf)
    for (const operand of days) {
      const day = operandValue(operand, version, {...standing, parameters})
      if (typeof day !== 'string' || !isDay(day)) continue
      first = earlier(earlier(first, day, standing.asOf), addDays(day, 1), standing.asOf)
    }
  }
  return first
}

function earlier(first: Day | null, day: Value, asOf: Day): Day | null {
  if (typeof day !== 'string' || day <= asOf) return first
  return first === null || day < first ? day : first
}

function operandValue(operand: Operand, version: Version, around: Standing & Pick<Period, 'parameters'>): Value {
  if (isReference(operand)) return closuresOf(version).value(operand, around)
  return isParameter(operand) ? around.parameters[operand.parameter] : operand
}

function watchedIn(version: Version): Watched {
  const known = watched.get(version)
  if (known) return known
  const made = watch(version)
  watched.set(version, made)
  return made
}

function watch(version: Version): Watched {
  const days: Operand[] = stepsOf(version).map(({day}) => day)
  let always = days.some(looksAtDay)
  for (const {value, operator: _, ...left} of conditionsOf(version).flatMap(leavesOf)) {
    if (!looksAtDay(left) && !looksAtDay(value)) continue
    if (isDayOfCheck(left) && !looksAtDay(value)) days.push(value)
    else if (isDayOfCheck(value) && !looksAtDay(left)) days.push(left)
    else always = true
  }
  return {days, always}
}

const isDayOfCheck = (operand: Operand): boolean => isReference(operand) && operand.fact === asOfName

/** Whether an operand is the check date, or a term calculated from the check date. */
const looksAtDay = (operand: Operand): boolean =>
  isReference(operand) && (operand.fact === asOfName || Object.values(operand.params ?? {}).some(argumentLooksAtDay))

function argumentLooksAtDay(argument: Argument): boolean {
  if (typeof argument === 'string') return argument === asOfName
  return Array.isArray(argument) ? argument.includes(asOfName) : looksAtDay(argument as Reference)
}
