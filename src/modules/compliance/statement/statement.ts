// The figures of a statement of compliance, from which its paper and its workbook are both made.
import {isDeepStrictEqual} from 'node:util'
import {type Ability, cached, canSome, type Deps, type SqlCondition} from '#core'
import {authorities, certainties, isUnsure, type Rule} from '#core/rules'
import {isMissed, outcomeName} from '#core/rules/engine'
import {notFound} from '#lib'
import {modulesOff, readSettings, settingField, settingKeys} from '#services/settings'
import {type Day, fiscalYearStart, type Lang} from '#thai'
import {catalogueOf, rulesOf} from '../catalogue.ts'
import {approvedChanges} from '../change/change.store.ts'
import {reachesBack, summaryOf} from '../change/change.ts'
import {checkState} from '../check.store.ts'
import {checkedDays} from '../day-result.store.ts'
import {approvedExceptions, exceptedAmong} from '../follow-up/follow-up.store.ts'
import {holdsOn, keyText} from '../follow-up/follow-up.ts'
import {isSecretResult} from '../follow-up/record.store.ts'
import {type Reading, readingOf} from '../reading.ts'
import {removalsWithin} from '../removal/removal.store.ts'
import {unitNames} from '../result-list.store.ts'
import {authorityOf} from '../result-list.ts'
import {secretSubjects} from '../rule-subject.ts'
import {mayKnowRule, visibleResults} from '../visible-results.store.ts'
import {readYear, type Year, yearFrom} from '../year.ts'
import {statementCounts, type UnitCount} from './statement.store.ts'

/** Each checked result stands in exactly one of the other columns. */
export const columns = ['checked', 'met', 'due', 'breached', 'missed', 'excepted', 'undecided'] as const

export const failures = ['breached', 'missed', 'excepted'] as const
const isFailure = (column: string) => failures.some((name) => name === column)

type Column = (typeof columns)[number]
type Cell = {rule: Rule; unitId: string | null; column: string; isPast: boolean; count: number}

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

/** What was still due when its year ended was not done in time. A later confirmation changes no class in that year. */
function columnOf(deps: Deps, rule: Rule, {outcome, missed, isLater}: UnitCount, {source}: Year) {
  const isPractice = () =>
    isMissed(rule, {outcome: 'breached', version: rule.versions.at(-1)?.from ?? null, reasons: []})
  if (outcome === 'due' && source !== 'standing') return outcomeName('breached', isPractice())
  const isConfirmedSince = isLater && !isDeepStrictEqual(rule.citation, catalogueOf(deps).rules.get(rule.id)?.citation)
  return outcomeName(outcome, missed || (isConfirmedSince && isPractice()))
}

const countsOf = cached(async (db, visible: SqlCondition, year: number, asOf: Day, source: Year['source']) => {
  const period = {year, asOf, source}
  const hasExceptions = (await approvedExceptions(db)).some((each) => holdsOn(each, asOf))
  return {
    all: await statementCounts(db, visible, period),
    excepted: hasExceptions ? await statementCounts(db, exceptedAmong(visible, asOf), period) : null,
  }
})

/** Secret subjects are left out even for their readers, because the statement is handed on. */
async function cellsOf(deps: Deps, {ability, catalogue}: Reading, period: Year) {
  const {db} = deps
  const secret = secretSubjects(deps.modules)
  const {all, excepted} = await countsOf(db, visibleResults(db, deps, ability), period.year, period.asOf, period.source)
  const counted = (counts: UnitCount[]) =>
    counts.flatMap((row): Cell[] => {
      const {subject, unitId, urgency, count} = row
      const rule = catalogue.rules.get(row.ruleId)
      if (!rule || secret.includes(subject)) return []
      return [{rule, unitId, column: columnOf(deps, rule, row, period), isPast: urgency === 0, count}]
    })
  const cells = (part: keyof typeof all) => [
    ...counted(all[part]),
    // they move from the column of their outcome to their own
    ...counted(excepted?.[part] ?? []).flatMap((cell) => [
      {...cell, count: -cell.count},
      {...cell, column: 'excepted'},
    ]),
  ]
  return {cells: cells('ofYear'), older: cells('older')}
}

/** What was due or done in a year, as far as the reader may know of it, and apart from that the older breaches. */
export async function yearFigures(deps: Deps, reading: Reading, period: Year) {
  const {records, lang, t} = reading
  const {cells, older} = await cellsOf(deps, reading, period)
  const open = older.filter(({isPast}) => !isPast)
  const unitIds = [...new Set([...cells, ...open].flatMap(({unitId}) => unitId ?? []))]
  // a group stands under the name of its office, since many groups are called alike
  const units = unitIds.length > 0 ? await records.get('Unit')?.letterheads?.(deps.db, unitIds) : undefined
  const unitName = (id: string | null) => units?.get(id ?? '') ?? t('statement.noUnit')
  const by = <Key>(keyOf: (cell: Cell) => Key, nameOf: (key: Key) => string, among = cells) =>
    [...Map.groupBy(among, keyOf)]
      .map(([key, some]) => ({...lineOf(nameOf(key), some), key}))
      .sort((one, other) => one.name.localeCompare(other.name, lang))
  const placeOf = (authority: string) => (authorities as readonly string[]).indexOf(authority)
  const byRule = (among: Cell[]) =>
    by(
      ({rule}) => rule,
      ({title}) => title[lang],
      among,
    ).sort((one, other) => placeOf(authorityOf(one.key)) - placeOf(authorityOf(other.key)))
  const failing = new Set([...cells, ...open].filter(({column}) => isFailure(column)).map(({unitId}) => unitId))
  const ofCalmUnits = cells.filter(({unitId}) => !failing.has(unitId))
  const calmCount = new Set(ofCalmUnits.map(({unitId}) => unitId)).size
  const unit = by(({unitId}) => unitId, unitName)
  return {
    total: lineOf(t('statement.total'), cells),
    authority: by(
      ({rule}) => authorityOf(rule),
      (name) => t(`compliance.authority.${name}`),
    ).sort((one, other) => placeOf(one.key) - placeOf(other.key)),
    unit,
    unitsInBrief: [
      ...unit.filter(({key}) => failing.has(key)),
      ...(calmCount > 0 ? [lineOf(t('statement.calmUnits', {count: calmCount}), ofCalmUnits)] : []),
    ],
    certainty: by(
      ({rule}) => rule.citation.certainty,
      (name) => t(`rules.certainty.${name}`),
    ).sort((one, other) => certainties.indexOf(one.key) - certainties.indexOf(other.key)),
    rule: byRule(cells),
    olderOpen: lineOf(t('statement.olderOpen'), open),
    olderPast: lineOf(
      t('statement.olderPast'),
      older.filter(({isPast}) => isPast),
    ),
    olderRule: byRule(open),
    olderUnit: by(({unitId}) => unitId, unitName, open),
  }
}

/** @throws Refusal not-found: nothing is known of the year */
export async function statementOf(deps: Deps, ability: Ability, yearText: string, lang: Lang) {
  const {db} = deps
  const today = deps.clock.today()
  const year = readYear(yearText, today)
  if (year === null) throw notFound()
  const {firstOn} = await checkState(db)
  const period = yearFrom(year, {firstOn, days: await checkedDays(db), today})
  const {asOf, source} = period
  if (source === 'none') throw notFound()
  const reading = readingOf(deps, ability, lang, asOf)
  return {
    year,
    asOf,
    source,
    removed: await removedIn(deps, reading, period),
    unseen: unseenRules(deps, reading),
    limits: await limitsOf(deps, reading, period),
    ...(await yearFigures(deps, reading, period)),
  }
}

// What a statement's figures leave out, so that they never fall without a word.

/** Of a result that they may not know of, as of a deleted record, overseers and auditors get all but its name. */
async function removedIn(deps: Deps, {ability, catalogue, lang, t}: Reading, {year, asOf}: Year) {
  const {db} = deps
  const all = await removalsWithin(db, visibleResults(db, deps, ability), fiscalYearStart(year), asOf)
  // a breach that was removed, came back and was removed again is still one
  const latest = [...new Map(all.map((row) => [keyText(row), row])).values()]
  const rows = latest.filter(({isKnown}) => Number(isKnown) || canSome(ability, 'read', 'Alert'))
  const units = await unitNames(db, [...new Set(rows.flatMap(({unitId}) => unitId ?? []))])
  // a rule of the office's own leaves the catalogue when it is revoked
  const titles = new Map((await approvedChanges(db)).map((change) => [change.ruleId, summaryOf(change, lang).title]))
  const joined = (...parts: unknown[]) => [...new Set(parts)].filter(Boolean).join(' · ')
  return Array.fromAsync(rows, async (row) => {
    const {ruleId, removedOn, againSince: day, changedByName: name} = row
    const isAgain = day !== null && (day <= asOf || removedOn > asOf)
    const isSecret = await isSecretResult(deps, row)
    const label = Number(row.isKnown) && !isSecret ? row.label : t('statement.unnamed')
    const reason = t(`statement.cause.${row.cause}`)
    const title = catalogue.rules.get(ruleId)?.title[lang] ?? titles.get(ruleId) ?? ruleId
    return {
      rule: joined(title, row.missed && t('statement.column.missed')),
      record: joined(label, !isSecret && units.get(row.unitId ?? '')),
      removedOn,
      countsAgain: Number(isAgain),
      cause: joined(name ? t('statement.causeBy', {reason, name}) : reason, isAgain && t('statement.again', {day})),
    }
  })
}

/** From which days records count, which modules are not checked, and which rules were changed for the past. */
async function limitsOf({db, clock}: Deps, {lang, t}: Reading, {year, asOf, source}: Year): Promise<string[]> {
  // a year that is checked afterwards is judged by later settings and rules
  const until = source === 'checked' ? clock.today() : asOf
  const setting = await readSettings(db, settingKeys, until)
  const begun = settingKeys.filter((key) => key.startsWith('records.') && setting(key))
  const off = (await modulesOff(db, until)).map((name) => t(`setting.module.${name}`))
  return [
    ...begun.map((key) => t('statement.recordsBegin', {name: t(settingField(key).label), day: String(setting(key))})),
    ...(begun.length > 0 ? [t('statement.beforeRecords')] : []),
    ...(off.length > 0 ? [t('statement.modulesOff', {names: off.join(', ')})] : []),
    ...(await approvedChanges(db)).flatMap((change) => {
      const day = change.approvedOn ?? ''
      if (!reachesBack(change, day) || day < fiscalYearStart(year) || day > until) return []
      const values = {kind: t(`ruleChange.kind.${change.kind}`), rule: summaryOf(change, lang).title}
      return t('statement.ruleChanged', {...values, from: change.fromDay, day})
    }),
  ]
}

/** The rules of which the author may see no result, by authority. It goes by his rights, and tells of no record. */
function unseenRules(deps: Deps, {ability, catalogue, judged, t}: Reading): string {
  const rules = new Set([...judged.values()].flatMap((each) => (each.secret ? [] : rulesOf(catalogue, each))))
  const unseen = [...rules].filter(({id}) => !mayKnowRule(deps.db, deps, ability, id))
  const names = [...Map.groupBy(unseen, authorityOf)].map(
    ([authority, own]) => `${t(`compliance.authority.${authority}`)} ${own.length}`,
  )
  return t(unseen.length > 0 ? 'statement.unseen' : 'statement.ownScope', {
    count: unseen.length,
    names: names.join(', '),
  })
}
