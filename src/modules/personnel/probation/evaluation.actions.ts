import {assertVersionUnchanged, type Tx} from '#core'
import {invalid, invalidField, newId, orNotFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {assertCanCorrectOfficial} from '../official/official.actions.ts'
import {diffOfficialFields} from '../official/official-correction.ts'
import {lockVisibleOfficial, updateOfficial} from '../official/official-file.store.ts'
import {archiveProbationAndAbsence} from '../official/rule-subject/rule-subject.past.store.ts'
import {probationEvaluationOrder} from './evaluation.invariants.ts'
import {probationEvaluationRows, readProbationEvaluations} from './evaluation.store.ts'
import {readProbations} from './history.store.ts'
import type {Probation} from './history.ts'

/** The maximum number of probation evaluations, matching the limit of the counter in the official's form. */
const maxEvaluations = 20

/**
 * Lists the probation evaluations for which HR can enter a date: those already recorded as held, plus the next
 * evaluation of each probation.
 */
export const listProbationEvaluationChoices = (probations: readonly Probation[]) =>
  probations.flatMap((probation) =>
    [...probation.evaluations, null].slice(0, maxEvaluations).map((stored, index) => ({
      value: `${probation.since}/${index + 1}`,
      number: index + 1,
      probation,
      stored,
    })),
  )

export type ProbationEvaluationChoice = ReturnType<typeof listProbationEvaluationChoices>[number]

type EvaluationInput = {evaluation: string; evaluatedOn: Day | null; remove: boolean; reason: string | null}

function validateEvaluation(
  choice: ProbationEvaluationChoice,
  {evaluatedOn, remove, reason}: EvaluationInput,
  today: Day,
): Problem[] {
  const {probation, number, stored} = choice
  const problems = stored?.evaluatedOn && !reason ? [buildFieldError('reason', 'form.required')] : []
  if (remove) return stored?.evaluatedOn ? problems : [buildFieldError('remove', 'probationEvaluation.problem.undated')]
  if (!evaluatedOn) return [buildFieldError('evaluatedOn', 'form.required'), ...problems]
  const {since: probationSince} = probation
  const before = probation.evaluations.flatMap(({evaluatedOn}, at) =>
    evaluatedOn ? {probationSince, number: at + 1, evaluatedOn} : [],
  )
  const evaluations = [...before.filter((each) => each.number !== number), {probationSince, number, evaluatedOn}]
  return [...probationEvaluationOrder.listProblems(today, {evaluations}, {evaluations: before}), ...problems]
}

/**
 * Records, corrects or removes the date of one probation evaluation. Also updates the count of evaluations in the
 * official's personnel file.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function saveProbationEvaluation(
  tx: Tx,
  officialId: string,
  input: EvaluationInput,
  version: number,
): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  assertCanCorrectOfficial(tx, row)
  assertVersionUnchanged({version: row.version}, version)
  const probations = (await readProbations(tx.db, [row])).get(officialId) ?? []
  const choice = listProbationEvaluationChoices(probations).find(({value}) => value === input.evaluation)
  if (!choice) throw invalidField('evaluation', 'form.choiceUnknown')
  const problems = validateEvaluation(choice, input, tx.today)
  if (problems.length > 0) throw invalid(problems)

  const {probation, number} = choice
  const evaluatedOn = input.remove ? null : input.evaluatedOn
  const changed = {...row, changedAt: tx.now}
  if (probation.ownsCounter && number >= probation.evaluations.length)
    changed.probationEvaluations = evaluatedOn ? number : number - 1
  await updateOfficial(tx.db, row, changed)
  await archiveProbationAndAbsence(tx.db, row, changed, {id: newId(), untilDay: tx.today, now: tx.now})

  const existing = (await readProbationEvaluations(tx.db, [officialId])).find(
    (evaluation) => evaluation.probationSince === probation.since && evaluation.number === number,
  )
  const event = {...diffOfficialFields(row, changed), unitId: row.unitId, ...(input.reason && {reason: input.reason})}
  const key = {officialId, probationSince: probation.since, number}
  if (evaluatedOn) await probationEvaluationRows.put(tx, existing, {...key, evaluatedOn}, 'corrected', event)
  else await probationEvaluationRows.remove(tx, orNotFound(existing), 'corrected', event)
}
