// Finds which version of the law, and which of the office's own numbers, apply to a matter.

import type {Parameters, Rule, Step, Version} from '#core/rules'
import {addDays, type Day} from '#thai'
import {type Around, closuresOf, type Trial} from './closures.ts'
import {fingerprintOf} from './fingerprint.ts'

/** A number that the office set for a time in place of a shipped one; `to` is null until further notice. */
export type OfficeParameter = {
  rule: string
  name: string
  value: number
  from: Day
  to: Day | null
  who: string
  why: string
}

/** A period of time with one version and one set of numbers. */
export type Period = {version: Version; from: Day; to: Day | null; parameters: Parameters; fingerprint: string}
export type Candidate = {period: Period; around: Around}
/** What a subject is judged by, before a version and its numbers are chosen. */
export type Standing = Omit<Around, 'parameters'>

/**
 * The periods of a rule in order of time: its versions, divided where one of the office's numbers begins or ends. Only
 * numbers that the version declares as settings count; where two cover the same day, the one that began later applies.
 */
export function periodsOf(rule: Rule, officeParameters: readonly OfficeParameter[]): Period[] {
  const own = officeParameters
    .filter((parameter) => parameter.rule === rule.id)
    .sort((left, right) => (left.from < right.from ? -1 : 1))
  return rule.versions.flatMap((version) => cut(version, whileSettings(version, own)))
}

const whileSettings = ({settings, fixedFrom}: Version, own: OfficeParameter[]): OfficeParameter[] =>
  own.flatMap((each) => {
    if (settings.includes(each.name)) return each
    const fixed = fixedFrom?.[each.name]
    if (!fixed || fixed <= each.from) return []
    return each.to !== null && each.to < fixed ? each : {...each, to: addDays(fixed, -1)}
  })

function cut(version: Version, own: OfficeParameter[]): Period[] {
  const edges = own.flatMap(({from, to}) => (to === null ? [from] : [from, addDays(to, 1)]))
  const inside = edges.filter((day) => day > version.from && (version.to === null || day <= version.to))
  const starts = [...new Set([version.from, ...inside])].sort()
  return starts.map((from, place) => {
    const next = starts[place + 1]
    const set = own.filter((parameter) => parameter.from <= from && (parameter.to === null || parameter.to >= from))
    return period(version, from, next === undefined ? version.to : addDays(next, -1), set)
  })
}

function period(version: Version, from: Day, to: Day | null, set: OfficeParameter[]): Period {
  if (set.length === 0) return {version, from, to, parameters: version.parameters, fingerprint: version.fingerprint}
  const parameters = {...version.parameters, ...Object.fromEntries(set.map(({name, value}) => [name, value]))}
  return {version, from, to, parameters, fingerprint: fingerprintOf({version: version.fingerprint, parameters})}
}

/**
 * The period in force: the one that contains the day named by its version (`onDay`). While that day is null, and for
 * versions that name none, the deadline decides, and without one the day of the check. When the day is not recorded,
 * all periods may apply and all are returned, once the first has begun.
 */
export function inForce(periods: readonly Period[], standing: Standing): readonly Candidate[] {
  const [only] = periods
  if (only && periods.length === 1) return inForceAlone(candidateOf(only, standing))
  const candidates = periods.map((one) => candidateOf(one, standing))
  const days = candidates.map(lawDay)
  if (days.includes(undefined)) return candidates.some(hasBegun) ? candidates : []
  const found =
    candidates.find(({period}, place) => contains(period, days[place]!)) ?? outlasted(candidates, days as Day[])
  return found ? [found] : []
}

function inForceAlone(candidate: Candidate): readonly Candidate[] {
  const day = lawDay(candidate)
  return (day === undefined ? hasBegun(candidate) : contains(candidate.period, day)) ? [candidate] : []
}

const hasBegun = ({period, around}: Candidate): boolean => period.from <= around.asOf

const candidateOf = (period: Period, {asOf, calendar, facts}: Standing): Candidate => ({
  period,
  around: {asOf, calendar, facts, parameters: period.parameters},
})

const contains = ({from, to}: Period, day: Day): boolean => from <= day && (to === null || day <= to)

function lawDay({period: {version}, around}: Candidate): Day | undefined {
  const event = version.onDay === null ? null : (around.facts[version.onDay] as Day | null | undefined)
  if (event !== null) return event
  const due = dayOf(version.dueOn, version, closuresOf(version), around)
  return due === null ? around.asOf : due
}

/**
 * When a new version shortens a deadline, a matter can fall between the two: under the old law it is due after that law
 * has ended, under the new one before it began. The old version then applies, because nothing was due under the new
 * one.
 */
const outlasted = (candidates: Candidate[], days: Day[]): Candidate | undefined =>
  candidates.find(({period: {to}}, place) => {
    const next = candidates[place + 1]
    return (
      next &&
      to !== null &&
      next.period.from === addDays(to, 1) &&
      days[place]! > to &&
      days[place + 1]! < next.period.from
    )
  })

/**
 * The day given by the first step whose `when` holds: null when none does, undefined when it depends on something not
 * recorded.
 */
export function dayOf(steps: readonly Step[], version: Version, trial: Trial, around: Around): Day | null | undefined {
  for (const {when, day} of steps) {
    const applies = when ? trial.holds(when, around) : true
    if (applies === undefined) return undefined
    if (applies) return closuresOf(version).value(day, around) as Day | null | undefined
  }
  return null
}
