// How the lines of a round differ from what the records, the table and the rules say now.
import {type Deps, differs, type Reader} from '#core'
import {conflict, readJson} from '#lib'
import {deadlines} from '#modules/compliance'
import {appraisalsEndingOn, ownBands} from '#modules/performance'
import {conditionsOf} from '../law.ts'
import {linesOfRound, type NamedLine} from '../line/line.store.ts'
import {type Judging, judged} from '../line/line.ts'
import {readRecords} from '../line/read-records.ts'
import {tableOn} from '../table/salary-table.store.ts'
import {basesOf} from '../table/salary-table.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {hasRoundOf} from './round.store.ts'
import {daysOf, type RoundKey} from './round.ts'

/**
 * Returns the rating bands as JSON: those announced for the appraisal round, or else the office's setting. Once orders
 * are drafted, a changed setting no longer applies.
 */
async function gradesNow(
  {clock}: Deps,
  db: Reader,
  round: RoundKey & Pick<SalaryRoundTable, 'unitId' | 'state' | 'grades'>,
): Promise<string> {
  const {main, grades} = await appraisalsEndingOn(db, round.unitId, round.staffKind, daysOf(round).to)
  if (main?.announcedOn) return JSON.stringify(grades)
  if (round.state !== 'open') return round.grades
  return (await ownBands(db, clock.today()))[round.staffKind] ?? JSON.stringify(grades)
}

/**
 * Asks HR to confirm the rating bands and the minimum score for an increase before the first round for government
 * employees. These values have not been checked against a legal text.
 */
export async function firstRoundQuestions(deps: Deps, round: RoundKey & {unitId: string}) {
  if (await hasRoundOf(deps.db, round)) return []
  const grades = readJson<{grade: string; from: number}[]>(
    await gradesNow(deps, deps.db, {...round, state: 'open', grades: ''}),
  )
  const bands = grades.map(({grade, from}) => `${grade} ${from / 100}`).join(', ')
  const {number} = await deadlines(
    deps,
    deps.db,
    {},
    {least: {rule: 'civil-service/employee-rise', name: 'leastScore'}},
  )
  return [{key: 'salaryRound.confirmBands', values: {bands, least: number('least', round.effectiveOn)}}]
}

/**
 * Loads the salary table and the rules needed to decide eligibility in a round.
 * @throws Refusal conflict: HR has confirmed no table for the round's effective date
 */
export async function judgingOf(deps: Deps, db: Reader, round: SalaryRoundTable): Promise<Judging> {
  const table = await tableOn(db, round.unitId, round.effectiveOn)
  if (!table) throw conflict('salaryRound.problem.noTable')
  return {round, bases: basesOf(table), judge: await conditionsOf(deps, db, round)}
}

export async function changesOf(deps: Deps, db: Reader, round: SalaryRoundTable) {
  const {people} = await readRecords(db, round)
  const grades = await gradesNow(deps, db, round)
  const judging = await judgingOf(deps, db, {...round, grades})
  const standing = (await linesOfRound(db, round.id)).filter(({edition, state}) => edition === 1 || state !== 'drafted')
  const stored = new Map(standing.map((line) => [line.officialId, line]))
  // In a reopened round, lines that are already in an order are not updated here; they need an amendment.
  const counts = (line: NamedLine) => round.state !== 'open' || line.state === 'open'
  const added = []
  const changed: {line: NamedLine; next: ReturnType<typeof judged> & {recorded: string}}[] = []
  for (const {officialId, pool, recorded} of people) {
    const line = stored.get(officialId)
    const answers = line?.answers ?? '{}'
    const next = {recorded, ...judged({recorded, answers}, judging)}
    if (!line) added.push({pool, line: {officialId, answers, ...next}})
    else if (counts(line) && differs(line, next)) changed.push({line, next})
    stored.delete(officialId)
  }
  const gone = [...stored.values()].filter(counts)
  return {grades, added, changed, gone, count: added.length + changed.length + gone.length}
}

export type Changes = Awaited<ReturnType<typeof changesOf>>
