// When an appraisal result is corrected or removed in the personnel file, applies the same change to its round, from
// which salary increases are calculated.
import {can, type Tx, translator} from '#core'
import {conflict, forbidden, invalid} from '#lib'
import {type AppraisalEntrySyncHandlers, isOwnPersonnelFile} from '#modules/personnel'
import {buildFieldError} from '#web/fields'
import {formatDecimal} from '../decimal.ts'
import {syncAppraisalRoundState, withdrawImportedScore} from '../paper-scores/paper-scores.actions.ts'
import {appraisalRounds} from '../round/round.store.ts'
import {formatAppraisalRoundName, parseRatingBands} from '../round/round.ts'
import {listReleasedAppraisalsEndingOn} from './appraisal.store.ts'
import {appraisalSubject, isImportedAppraisal} from './appraisal.ts'
import {appraisalResultEntity} from './records.store.ts'
import {findGradeForScore} from './score.ts'
import type {AppraisalTable} from './tables.ts'

type Entry = Parameters<AppraisalEntrySyncHandlers['withdraw']>[1]

/**
 * Locks the round and the appraisal from which a personnel file entry was created. Returns null for an entry made by
 * hand.
 */
async function lockSource(tx: Tx, {officialId, validFrom, details}: Entry) {
  for (const {id, roundId} of await listReleasedAppraisalsEndingOn(tx.db, officialId, validFrom ?? '')) {
    const round = await appraisalRounds.locked(tx, roundId, null)
    if (formatAppraisalRoundName(round, {t: translator('th')}) === details.appraisalRound)
      return {round, form: await appraisalResultEntity.locked(tx, id, null)}
  }
  return null
}

async function assertCanEditAppraisal(tx: Tx, form: AppraisalTable): Promise<void> {
  if (!can(tx.ability, 'edit', appraisalSubject, form) || (await isOwnPersonnelFile(tx, form.officialId)))
    throw forbidden('paperScores.problem.keeperOnly')
}

export const appraisalFileEntrySyncHandlers: AppraisalEntrySyncHandlers = {
  async correct(tx, entry, input, reason) {
    const source = await lockSource(tx, entry)
    if (!source) return input
    const {round, form} = source
    const {appraisalRound, appraisalGrade, appraisalScore} = input.details
    const score = appraisalScore ? Math.round(Number(appraisalScore) * 100) : null
    const grade = score === null ? null : findGradeForScore(score, parseRatingBands(round))
    // If the user left the rating unchanged, it is recalculated from the new score.
    const contradicts = grade !== null && appraisalGrade !== grade && appraisalGrade !== entry.details.appraisalGrade
    const problems = [
      ...(appraisalRound === entry.details.appraisalRound
        ? []
        : [buildFieldError('appraisalRound', 'paperScores.problem.ofRound')]),
      ...(input.validFrom === entry.validFrom ? [] : [buildFieldError('validFrom', 'paperScores.problem.ofRound')]),
      ...(score === null ? [buildFieldError('appraisalScore', 'form.required')] : []),
      ...(contradicts ? [buildFieldError('appraisalGrade', 'paperScores.problem.grade', {grade})] : []),
    ]
    if (score === null || problems.length > 0) throw invalid(problems)
    if (score !== form.score) {
      await assertCanEditAppraisal(tx, form)
      // Clear the results and behaviour scores, which no longer add up to the corrected total. The ratings of
      // individual indicators and competencies are kept.
      await appraisalResultEntity.change(
        tx,
        form,
        {score, grade, resultsScore: null, behaviourScore: null},
        'recorded-from-paper',
        {
          reason,
        },
      )
      await syncAppraisalRoundState(tx, round, 'scores-corrected')
    }
    const details = {...input.details, appraisalGrade: grade, appraisalScore: formatDecimal(score, 2, {least: 2})}
    return {...input, details}
  },

  async withdraw(tx, entry, reason) {
    const source = await lockSource(tx, entry)
    if (!source) return
    await assertCanEditAppraisal(tx, source.form)
    if (!isImportedAppraisal(source.form)) throw conflict('paperScores.problem.takeBackOnForm')
    await withdrawImportedScore(tx, source.form, reason)
  },
}
