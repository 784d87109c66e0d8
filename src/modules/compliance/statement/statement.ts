// The figures of a statement of compliance, from which its paper and its workbook are both made.
import type {Ability, Deps} from '#core'
import {certainties, isUnsure, type Rule} from '#core/rules'
import {outcomeName} from '#core/rules/engine'
import {notFound} from '#lib'
import type {Lang} from '#thai'
import {checkState} from '../check.store.ts'
import {checkedDays} from '../day-result.store.ts'
import {exceptedAmong} from '../follow-up/follow-up.store.ts'
import {readingOf} from '../reading.ts'
import {authorityOf} from '../result-list.ts'
import {secretSubjects} from '../rule-subject.ts'
import {visibleResults} from '../visible-results.store.ts'
import {type UnitCount, unitCountsOn} from '../year.store.ts'
import {readYear, yearFrom} from '../year.ts'
import {limitsOf, removedIn} from './left-out.ts'

/** Each checked result stands in exactly one of the other columns. */
export const columns = ['checked', 'met', 'due', 'breached', 'missed', 'excepted', 'undecided'] as const

type Column = (typeof columns)[number]
type Cell = {rule: Rule; unitId: string | null; column: string; count: number}

/** `rules`: how many rules gave these results; `unsure`: how many of them were not read in a text of law. */
export type Line = Record<Column | 'rules' | 'unsure', number> & {name: string}
export type Statement = Awaited<ReturnType<typeof statementOf>>

function lineOf(name: string, cells: readonly Cell[]): Line {
  const sum = (column: Column) =>
    cells.reduce((all, cell) => (column === 'checked' || cell.column === column ? all + cell.count : all), 0)
  const figures = Object.fromEntries(columns.map((column) => [column, sum(column)])) as Record<Column, number>
  const rules = [...new Set(cells.map(({rule}) => rule))]
  return {
    name,
    ...figures,
    rules: rules.length,
    unsure: rules.filter(({citation}) => isUnsure(citation.certainty)).length,
  }
}

/**
 * The results on a year's last day, or today, as far as the reader may know of them. Secret subjects are left out
 * even for their readers, because the statement is handed on. @throws Refusal not-found: nothing is known of the year
 */
export async function statementOf(deps: Deps, ability: Ability, yearText: string, lang: Lang) {
  const {db} = deps
  const today = deps.clock.today()
  const year = readYear(yearText, today)
  if (year === null) throw notFound()
  const {firstOn} = await checkState(db)
  const period = yearFrom(year, {firstOn, days: await checkedDays(db), today})
  const {asOf, source} = period
  if (source === 'none') throw notFound()
  const reading = readingOf(deps, ability, lang)
  const {catalogue, records, t} = reading
  const secret = secretSubjects(deps.modules)
  const cellsOf = (counts: UnitCount[]) =>
    counts.flatMap(({subject, ruleId, unitId, outcome, missed, count}): Cell[] => {
      const rule = catalogue.rules.get(ruleId)
      const isCounted = rule && outcome !== 'not-applicable' && !secret.includes(subject)
      return isCounted ? [{rule, unitId, column: outcomeName(outcome, missed), count}] : []
    })
  const visible = visibleResults(db, deps, ability)
  const excepted = cellsOf(await unitCountsOn(db, exceptedAmong(visible, asOf), asOf, source))
  const cells = [
    ...cellsOf(await unitCountsOn(db, visible, asOf, source)),
    // they move from the column of their outcome to their own
    ...excepted.map((cell) => ({...cell, count: -cell.count})),
    ...excepted.map((cell) => ({...cell, column: 'excepted'})),
  ]
  const unitIds = [...new Set(cells.flatMap(({unitId}) => unitId ?? []))]
  // a group stands under the name of its office, since many groups are called alike
  const units = unitIds.length > 0 ? await records.get('Unit')?.letterheads?.(db, unitIds) : undefined
  const by = <Key>(keyOf: (cell: Cell) => Key, nameOf: (key: Key) => string) =>
    [...Map.groupBy(cells, keyOf)]
      .map(([key, some]) => ({...lineOf(nameOf(key), some), key}))
      .sort((one, other) => one.name.localeCompare(other.name, lang))
  return {
    year,
    asOf,
    source,
    removed: await removedIn(deps, reading, period),
    limits: await limitsOf(deps, reading, period),
    total: lineOf(t('statement.total'), cells),
    authority: by(
      ({rule}) => authorityOf(rule),
      (name) => t(`compliance.authority.${name}`),
    ),
    unit: by(
      ({unitId}) => unitId ?? '',
      (id) => units?.get(id) ?? t('statement.noUnit'),
    ),
    certainty: by(
      ({rule}) => rule.citation.certainty,
      (name) => t(`rules.certainty.${name}`),
    ).sort((one, other) => certainties.indexOf(one.key) - certainties.indexOf(other.key)),
    rule: by(
      ({rule}) => rule,
      ({title}) => title[lang],
    ),
  }
}
