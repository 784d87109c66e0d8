import type {Deps, Module, Reader} from '#core'
import type {LawNumbers} from '#core/rules'
import {type Period, periodsOf, ruleOf} from '#core/rules/engine'
import type {Day} from '#thai'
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
  const own = await officeParameters(db)
  const known = new Map<string, Period[]>()
  return ({rule: id, name}, day) => {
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
  const inForce = await numbersInForce(deps, db)
  return (name, day) => {
    const number = inForce(numbers[name], day)
    if (number === null) throw new Error(`no rule has the number ${name}`)
    return number
  }
}

/** All numbers of a rule over time, for a module that knows no rules. @throws Error when there is no such rule */
export async function lawNumbers(deps: Pick<Deps, 'modules'> & {db: Reader}, id: string): Promise<LawNumbers> {
  const rule = catalogueOf(deps).rules.get(id)
  if (!rule) throw new Error(`no rule ${id}`)
  const {instrument, certainty} = rule.citation
  return {
    periods: periodsOf(rule, await officeParameters(deps.db, id)),
    instrument,
    certainty,
    href: paths.rule(id),
  }
}
