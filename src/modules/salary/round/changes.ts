// Finds what is out of date in a salary round. Each official's stored line is compared with one recalculated from the
// current records, salary table and rules.
import {type Deps, hasChangedFields, type Reader} from '#core'
import {conflict, readJson} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {loadAppraisalRoundsEndingOn, loadOfficeRatingBands} from '#modules/performance'
import {loadEligibilityEvaluator} from '../law.ts'
import {linesOfRound, type SalaryLineWithNames} from '../line/line.store.ts'
import {deriveLineColumns, type EligibilityContext} from '../line/line.ts'
import {loadOfficialFactsForRound} from '../line/read-records.ts'
import {findSalaryTableOn} from '../table/salary-table.store.ts'
import {parseSalaryBases} from '../table/salary-table.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {hasRoundForStaffKind} from './round.store.ts'
import {type RoundKey, salaryRoundDates} from './round.ts'

/**
 * Returns the rating bands as JSON: those announced for the appraisal round, or else the office's setting. Once orders
 * are drafted, a changed setting no longer applies.
 */
async function readCurrentGrades(
  {clock}: Deps,
  db: Reader,
  round: RoundKey & Pick<SalaryRoundTable, 'unitId' | 'state' | 'grades'>,
): Promise<string> {
  const {main, grades} = await loadAppraisalRoundsEndingOn(
    db,
    round.unitId,
    round.staffKind,
    salaryRoundDates(round).to,
  )
  if (main?.announcedOn) return JSON.stringify(grades)
  if (round.state !== 'open') return round.grades
  return (await loadOfficeRatingBands(db, clock.today()))[round.staffKind] ?? JSON.stringify(grades)
}

/**
 * Asks HR to confirm the rating bands and the minimum score for an increase before the first round for government
 * employees. These values have not been checked against a legal text.
 */
export async function listRatingSettingsToConfirm(deps: Deps, round: RoundKey & {unitId: string}) {
  if (await hasRoundForStaffKind(deps.db, round)) return []
  const grades = readJson<{grade: string; from: number}[]>(
    await readCurrentGrades(deps, deps.db, {...round, state: 'open', grades: ''}),
  )
  const bands = grades.map(({grade, from}) => `${grade} ${from / 100}`).join(', ')
  const {number} = await loadRuleDeadlines(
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
export async function loadEligibilityContext(
  deps: Deps,
  db: Reader,
  round: SalaryRoundTable,
): Promise<EligibilityContext> {
  const table = await findSalaryTableOn(db, round.unitId, round.effectiveOn)
  if (!table) throw conflict('salaryRound.problem.noTable')
  return {round, bases: parseSalaryBases(table), judge: await loadEligibilityEvaluator(deps, db, round)}
}

export async function findRoundChanges(deps: Deps, db: Reader, round: SalaryRoundTable) {
  const {people} = await loadOfficialFactsForRound(db, round)
  const grades = await readCurrentGrades(deps, db, round)
  const judging = await loadEligibilityContext(deps, db, {...round, grades})
  const currentLines = (await linesOfRound(db, round.id)).filter(
    ({edition, state}) => edition === 1 || state !== 'drafted',
  )
  const stored = new Map(currentLines.map((line) => [line.officialId, line]))
  // If a salary round was reopened, skip the officials whose increase is already in an order. Their figures can be
  // changed only by an amendment.
  const counts = (line: SalaryLineWithNames) => round.state !== 'open' || line.state === 'open'
  const added = []
  const changed: {line: SalaryLineWithNames; next: ReturnType<typeof deriveLineColumns> & {recorded: string}}[] = []
  for (const {officialId, pool, recorded} of people) {
    const line = stored.get(officialId)
    const answers = line?.answers ?? '{}'
    const next = {recorded, ...deriveLineColumns({recorded, answers}, judging)}
    if (!line) added.push({pool, line: {officialId, answers, ...next}})
    else if (counts(line) && hasChangedFields(line, next)) changed.push({line, next})
    stored.delete(officialId)
  }
  const gone = [...stored.values()].filter(counts)
  return {grades, added, changed, gone, count: added.length + changed.length + gone.length}
}

export type RoundChanges = Awaited<ReturnType<typeof findRoundChanges>>
