// How the lines of a round differ from what the records, the table and the rules say now.
import {type Deps, differs, type Reader} from '#core'
import {conflict} from '#lib'
import {conditionsOf} from '../law.ts'
import {linesOfRound, type NamedLine} from '../line/line.store.ts'
import {type Judging, judged} from '../line/line.ts'
import {readRecords} from '../line/read-records.ts'
import {tableOn} from '../table/salary-table.store.ts'
import {basesOf} from '../table/salary-table.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {gradesNow} from './grades.ts'

/** @throws Refusal conflict: HR has confirmed no table for its day */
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
  // in a round that was reopened, those who are in an order are amended instead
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
