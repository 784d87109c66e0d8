import {type Caller, type Deps, transact} from '#core'
import {saveProbationEvaluation} from '#modules/personnel/probation/evaluation.actions.ts'
import {addDays, addMonths} from '#thai'

/**
 * Gives each of an official's probation evaluations a date, because the personnel file only holds their number. Each
 * evaluation is dated a week before the end of its three-month period.
 */
export async function seedProbationEvaluationDates(deps: Deps, caller: Caller, id: string): Promise<void> {
  const row = await deps.db.selectFrom('official').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  const since = row.onProbationSince
  for (let number = 1; since && number <= row.probationEvaluations; number += 1) {
    const evaluatedOn = addDays(addMonths(since, 3 * number), -7)
    const input = {evaluation: `${since}/${number}`, evaluatedOn, remove: false, reason: null}
    await transact(deps, caller, (tx) => saveProbationEvaluation(tx, id, input, row.version + number - 1))
  }
}
