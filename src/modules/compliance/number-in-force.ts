import type {Deps, Module, Reader} from '#core'
import type {Facts, LawNumbers, Rule} from '#core/rules'
import {closuresOf, dayOf, inForce, type OfficeParameter, type Period, periodsOf, ruleOf} from '#core/rules/engine'
import {holidayCalendar} from '#services/settings'
import {addDays, calendarOf, type Day} from '#thai'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {officeParameters} from './office-parameter.store.ts'
import {settingOf} from './office-parameter.ts'

type NumberOf = {rule: string; name: string}

/**
 * A number of a rule on a day, the office's own where it set one, for pages that calculate with it. Null when there is
 * no such rule or number.
 */
export async function numberInForce(
  deps: {modules: readonly Module[]},
  db: Reader,
  of: NumberOf,
  day: Day,
): Promise<number | null> {
  return (await numbersInForce(deps, db))(of, day)
}

/** The same for several numbers at once. */
export async function numbersInForce(
  deps: {modules: readonly Module[]},
  db: Reader,
): Promise<(of: NumberOf, day: Day) => number | null> {
  return numbersWith(deps, await officeParameters(db))
}

function numbersWith(deps: {modules: readonly Module[]}, own: readonly OfficeParameter[]) {
  const known = new Map<string, Period[]>()
  return ({rule: id, name}: NumberOf, day: Day): number | null => {
    const rule = catalogueOf(deps).rules.get(id)
    if (!rule) return null
    const periods = known.get(id) ?? periodsOf(rule, own)
    known.set(id, periods)
    const period = periods.findLast(({from}) => from <= day) ?? periods[0]
    const value = period?.parameters[name]
    return typeof value === 'number' ? value : null
  }
}

/** Where a number comes from: how certain its rule is, whether the office may set it, and the page that says so. */
export async function numberSources(deps: {modules: readonly Module[]}) {
  return ({rule: id, name}: NumberOf) => {
    const rule = ruleOf(catalogueOf(deps), id)
    const isSetting = settingOf(rule, name) !== null
    return {
      certainty: rule.citation.certainty,
      isSetting,
      href: isSetting ? paths.parameter(id, name) : paths.rule(id),
    }
  }
}

/** Numbers that a module cannot do without, under names of its own. The answer throws when no rule has one. */
export async function namedNumbers<Name extends string>(
  deps: {modules: readonly Module[]},
  db: Reader,
  numbers: Record<Name, NumberOf>,
): Promise<(name: Name, day: Day) => number> {
  return named(numbers, await numbersInForce(deps, db))
}

const named =
  <Name extends string>(numbers: Record<Name, NumberOf>, numberOf: (of: NumberOf, day: Day) => number | null) =>
  (name: Name, day: Day): number => {
    const number = numberOf(numbers[name], day)
    if (number === null) throw new Error(`no rule has the number ${name}`)
    return number
  }

export type Deadlines<Deadline extends string, Name extends string = never> = {
  /** Null when there is nothing to count from, or when a fact or a year's holidays are not recorded. */
  dueOn(deadline: Deadline, facts: Facts): Day | null
  number(name: Name, day: Day): number
}

/**
 * Last days as the rules' own `dueOn` gives them, under names of the module's own. Whether a rule applies is not asked.
 * `numbers` are those of `namedNumbers`, for a caller that needs both from one query.
 */
export async function deadlines<Deadline extends string, Name extends string = never>(
  deps: Pick<Deps, 'modules' | 'clock'>,
  db: Reader,
  ids: Record<Deadline, string>,
  numbers = {} as Record<Name, NumberOf>,
): Promise<Deadlines<Deadline, Name>> {
  const rules = Object.values<string>(ids).map((id) => ruleOf(catalogueOf(deps), id))
  const numbered = Object.values<NumberOf>(numbers).flatMap(({rule}) => catalogueOf(deps).rules.get(rule) ?? [])
  const own = [...rules, ...numbered].some(hasSettings) ? await officeParameters(db) : []
  const dueOn = await dueOnBy(deps, db, rules, own)
  return {dueOn: (deadline, facts) => dueOn(ids[deadline], facts), number: named(numbers, numbersWith(deps, own))}
}

async function dueOnBy({clock}: Pick<Deps, 'clock'>, db: Reader, rules: Rule[], own: readonly OfficeParameter[]) {
  const calendar = rules.some(needsHolidays) ? await holidayCalendar(db) : calendarOf([], [])
  const periods = new Map(rules.map((rule) => [rule.id, withoutGaps(periodsOf(rule, own))]))
  const asOf = clock.today()
  return (id: string, facts: Facts): Day | null => {
    const days = inForce(periods.get(id) ?? [], {asOf, calendar, facts}).map(({period: {version}, around}) =>
      dayOf(version.dueOn, version, closuresOf(version), around),
    )
    // several periods may apply while the day that decides between them is not recorded
    return new Set(days).size === 1 ? (days[0] ?? null) : null
  }
}

/** The office's own numbers cost a query, and count only where a rule allows them. */
const hasSettings = ({versions}: Rule): boolean => versions.some(({settings}) => settings.length > 0)

/** The holidays cost a query, and few deadlines depend on them. */
const needsHolidays = ({versions}: Rule): boolean =>
  versions.some(({dueOn}) => /"(workingDays|firstWorkingDay)"/.test(JSON.stringify(dueOn)))

/** As for numbers, a day outside all periods takes the one before it, or the first: old records need a last day too. */
const withoutGaps = (periods: readonly Period[]): Period[] =>
  periods.map((period, place) => {
    const next = periods[place + 1]
    return {...period, from: place === 0 ? '0001-01-01' : period.from, to: next ? addDays(next.from, -1) : null}
  })

/** All numbers of a rule over time, for a module that knows no rules. @throws Error when there is no such rule */
export async function lawNumbers(
  deps: Pick<Deps, 'modules' | 'clock'> & {db: Reader},
  id: string,
): Promise<LawNumbers> {
  const rule = ruleOf(catalogueOf(deps), id)
  const {instrument, certainty} = rule.citation
  const own = await officeParameters(deps.db, id)
  const dueOn = await dueOnBy(deps, deps.db, [rule], own)
  return {
    periods: periodsOf(rule, own),
    dueOn: (facts) => dueOn(id, facts),
    instrument,
    certainty,
    href: paths.rule(id),
  }
}
