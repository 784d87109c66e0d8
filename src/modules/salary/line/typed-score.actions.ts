// Handles an appraisal score that HR types in for one official during a salary round. The score is saved as that
// official's appraisal result, just like a score imported from a workbook.
import type {Ability, Deps, Reader, Tx} from '#core'
import {invalidField, type Message} from '#lib'
import {
  findScoreOverwritableByImport,
  loadAppraisalRoundsEndingOn,
  loadScoresForSalaryIncrease,
  prepareRoundsForScoreImport,
} from '#modules/performance'
import {formatHundredthsAsDecimal} from '../increase.ts'
import {isEmployeeRound, salaryRoundDates} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {
  type HrEnteredEligibilityFacts,
  meanScore,
  parseEligibilityAnswers,
  parseSalaryFactsFromPersonnelFile,
} from './line.ts'

const appraisalIdsOf = async (db: Reader, round: SalaryRoundTable) =>
  (await loadAppraisalRoundsEndingOn(db, round.unitId, round.staffKind, salaryRoundDates(round).to)).ids

/** Whether the answers contain a complete score. A government employee needs the scores of both half-years. */
export const isCompleteScore = (
  {firstScore = null, score = null}: HrEnteredEligibilityFacts,
  round: SalaryRoundTable,
): boolean => score !== null && (firstScore !== null || !isEmployeeRound(round))

/**
 * Returns the appraisal score that the user entered for an official's salary line. Returns null if the same values were
 * already saved on the line and the line has no score from other records.
 */
function newScore(line: SalaryLineTable, typed: HrEnteredEligibilityFacts): number | null {
  const stored = parseEligibilityAnswers(line)
  const isRepeated = (['firstScore', 'score'] as const).every(
    (name) => (stored[name] ?? null) === (typed[name] ?? null),
  )
  return isRepeated && parseSalaryFactsFromPersonnelFile(line).score === null ? null : meanScore(typed)
}

type LineInRound = SalaryLineTable & {round: SalaryRoundTable}

const scoreToReplace = async (db: Reader, ability: Ability, {round, officialId}: LineInRound) =>
  findScoreOverwritableByImport(db, ability, await appraisalIdsOf(db, round), officialId)

/**
 * Whether HR can correct an official's appraisal score in a salary round by typing a new one. This is true if the score
 * was entered as a total from a signed paper form.
 */
export const hasCorrectableScore = async (db: Reader, ability: Ability, line: LineInRound): Promise<boolean> =>
  (await scoreToReplace(db, ability, line))?.isFromPaper ?? false

/**
 * Asks HR to confirm a manually entered score that would overwrite a different score from an appraisal form completed
 * in Mukda. Returns the question, or an empty list if none is needed.
 */
export async function listScoreOverwriteConfirmations(
  db: Reader,
  ability: Ability,
  line: LineInRound,
  typed: HrEnteredEligibilityFacts,
): Promise<Message[]> {
  const score = newScore(line, typed)
  const onForm = score === null ? null : await scoreToReplace(db, ability, line)
  if (score === null || !onForm || onForm.isFromPaper || onForm.score === score) return []
  return [buildScoreOverwriteWarning(onForm.score, score)]
}

export const buildScoreOverwriteWarning = (onForm: number, score: number): Message => ({
  key: 'salaryRound.form.scores.replacesForm',
  values: {other: formatHundredthsAsDecimal(onForm), score: formatHundredthsAsDecimal(score)},
})

/**
 * Saves a score that HR entered in a salary round as the official's appraisal result. If no appraisal round can accept
 * the score, it is stored with HR's other answers in the salary round instead.
 * @returns the new values of the salary line's `answers` and `recorded` columns
 * @throws Refusal invalid: the appraisal has a different result, which the user has not seen or cannot replace
 */
export async function saveManuallyEnteredScore(
  tx: Tx,
  deps: Deps,
  line: LineInRound,
  typed: HrEnteredEligibilityFacts,
) {
  const {round, officialId} = line
  const unchanged = {answers: JSON.stringify(typed), recorded: line.recorded}
  const score = newScore(line, typed)
  if (score === null) return unchanged
  const ids = await appraisalIdsOf(tx.db, round)
  const appraisal = await prepareRoundsForScoreImport(tx, deps, ids)
  const result = async () => (await loadScoresForSalaryIncrease(tx.db, ids, [officialId])).get(officialId)
  const before = (await result())?.score ?? null
  if (before !== score) {
    const isTaken = isCompleteScore(typed, round) && appraisal.takes(officialId, score)
    if (before !== null && (!isTaken || before !== parseSalaryFactsFromPersonnelFile(line).score))
      throw invalidField('score', 'salaryLine.problem.otherScore', {score: formatHundredthsAsDecimal(before)})
    if (!isTaken) return unchanged
    await appraisal.record([{officialId, score}], null)
  }
  return {
    answers: JSON.stringify({...typed, firstScore: null, score: null}),
    recorded: JSON.stringify({
      ...parseSalaryFactsFromPersonnelFile(line),
      score,
      grade: (await result())?.grade ?? null,
    }),
  }
}
