// Compares the ready reports with answers that are calculated from the tables, without the code of the lists.
import assert from 'node:assert/strict'
import type {Ability, Deps, Module} from '#core'
import {loadActorByUsername} from '#services/accounts'
import {readyReportPath} from '#services/lists'
import type {Day} from '#thai'
import type {Client} from '../app.ts'
import {readAllRows} from '../pages/list-rows.ts'

/**
 * The figure of each cell that has rows, under its keys in the order of `countBy`, joined by `|`. The figure is the
 * report's measure (money in satang; null if unknown), or else the count. A report of rows gives their ids instead.
 */
export type Answer = Record<string, number | null> | string[]

export type ReportReader = {ability: Ability; accountId: string}

/**
 * The independent calculations, by the title of their report. `account` sees all the records that they cover. Where no
 * account does, a calculation takes that account from `reader`.
 */
export type ExpectedReports = Record<
  string,
  {account: string; calculate(db: Deps['db'], today: Day, deps: Deps, reader: ReportReader): Promise<Answer>}
>

/** Counts rows by their keys, or adds up `amountOf`. A null key is one that is not recorded. */
export function tally<Row>(
  rows: readonly Row[],
  keysOf: (row: Row) => readonly (string | number | null)[],
  amountOf: (row: Row) => number | null = () => 1,
): Record<string, number | null> {
  const sums: Record<string, number | null> = {}
  for (const row of rows) {
    const key = keysOf(row)
      .map((each) => each ?? '(none)')
      .join('|')
    const amount = amountOf(row)
    sums[key] = amount === null ? (sums[key] ?? null) : Math.round(((sums[key] ?? 0) + Number(amount)) * 1e6) / 1e6
  }
  return sums
}

/** Averages the known values by their keys, to two decimals. A group without a known value has null. */
export function average<Row>(
  rows: readonly Row[],
  keysOf: (row: Row) => readonly (string | number | null)[],
  amountOf: (row: Row) => number | null,
): Record<string, number | null> {
  const counts = tally(rows, keysOf, (row) => Number(amountOf(row) !== null))
  const sums = Object.entries(tally(rows, keysOf, amountOf))
  return Object.fromEntries(sums.map(([key, sum]) => [key, sum && Math.round((sum / (counts[key] ?? 1)) * 100) / 100]))
}

/** Returns the function that finds the agency of a unit, which is the unit itself unless it is a group within one. */
export async function readAgencyLookup(db: Deps['db']) {
  const units = new Map((await db.selectFrom('unit').selectAll().execute()).map((unit) => [unit.id, unit]))
  return function agencyOf(id: string | null): string | null {
    const unit = units.get(id ?? '')
    return unit?.parentId && ['group', 'audit-unit'].includes(unit.kind) ? agencyOf(unit.parentId) : (unit?.id ?? null)
  }
}

export const fiscalYear = (day: Day): number => Number(day.slice(0, 4)) + (day.slice(5, 7) >= '10' ? 544 : 543)

export const fiscalQuarter = (day: Day): string =>
  `${fiscalYear(day)}-${Math.floor(((Number(day.slice(5, 7)) + 2) % 12) / 3) + 1}`

export const dayCount = (from: Day, to: Day): number => (Date.parse(to) - Date.parse(from)) / 86_400_000

export const band = (value: number, firsts: number[]) => firsts.findLast((first) => value >= first) ?? 'below'

type Cell = {href: string | null; value: number | null}

async function readAnswer(client: Client, href: string): Promise<Answer> {
  const parameters = new URL(href, 'http://x').searchParams
  const countBy = parameters.get('countBy')?.split(',')
  if (!countBy) return (await readAllRows(client, href)).sort()
  const {summary} = (await client.getJson(href)).json()
  const cells: Cell[] = (summary?.lines ?? []).flatMap(({cells}: {cells: Cell[]}) =>
    summary.isCross ? cells.slice(0, -1) : cells[parameters.has('measure') ? 1 : 0],
  )
  const keysOf = (rows: string) => countBy.map((name) => new URL(rows, 'http://x').searchParams.get(`is.${name}`))
  return Object.fromEntries(cells.flatMap(({href, value}) => (href ? [[keysOf(href).join('|'), value]] : [])))
}

/** Returns what each ready report of a module shows, beside its independent calculation. */
export async function readReadyReports(
  deps: Deps,
  module: Module,
  signIn: (account: string) => Promise<{client: Client; username: string}>,
) {
  const reports = ((await module.lists?.()) ?? []).flatMap((list) =>
    (list.reports ?? []).map((report) => ({list, report})),
  )
  const expected: ExpectedReports = reports.length > 0 ? (await import(`./${module.name}.ts`)).expectedReports : {}
  assert.deepEqual(Object.keys(expected).sort(), reports.map(({report}) => report.title).sort())
  const today = deps.clock.today()
  const answers = []
  for (const {list, report} of reports) {
    const {account, calculate} = expected[report.title] as ExpectedReports[string]
    const {client, username} = await signIn(account)
    const href = readyReportPath(list, report)
    assert.equal((await client.get(href)).status, 200, href)
    const actor = await loadActorByUsername(deps, username)
    const reader = {ability: await deps.abilityOf(actor), accountId: actor.accountId ?? ''}
    const answer = await calculate(deps.db, today, deps, reader)
    answers.push({
      title: report.title,
      shown: await readAnswer(client, href),
      expected: Array.isArray(answer) ? answer.toSorted() : answer,
    })
  }
  return answers
}
