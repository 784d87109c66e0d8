// When an appraisal result is corrected or removed in the personnel file, applies the same change to its round, from
// which salary increases are calculated.
import {can, type Tx, translator} from '#core'
import {conflict, forbidden, invalid} from '#lib'
import {type FiledResults, isOwnFile} from '#modules/personnel'
import {problemAt} from '#web/fields'
import {formatDecimal} from '../decimal.ts'
import {followForms, withdrawScore} from '../paper-scores/paper-scores.actions.ts'
import {rounds} from '../round/round.store.ts'
import {bandsOf, roundName} from '../round/round.ts'
import {toldFormsEndingOn} from './appraisal.store.ts'
import {appraisalSubject, isFromPaper} from './appraisal.ts'
import {results} from './records.store.ts'
import {gradeOf} from './score.ts'
import type {AppraisalTable} from './tables.ts'

type Entry = Parameters<FiledResults['withdraw']>[1]

/**
 * Locks the round and the appraisal from which a personnel file entry was created. Returns null for an entry made by
 * hand.
 */
async function lockSource(tx: Tx, {officialId, validFrom, details}: Entry) {
  for (const {id, roundId} of await toldFormsEndingOn(tx.db, officialId, validFrom ?? '')) {
    const round = await rounds.locked(tx, roundId, null)
    if (roundName(round, {t: translator('th')}) === details.appraisalRound)
      return {round, form: await results.locked(tx, id, null)}
  }
  return null
}

async function requireKeeper(tx: Tx, form: AppraisalTable): Promise<void> {
  if (!can(tx.ability, 'edit', appraisalSubject, form) || (await isOwnFile(tx, form.officialId)))
    throw forbidden('paperScores.problem.keeperOnly')
}

export const filedResults: FiledResults = {
  async correct(tx, entry, input, reason) {
    const source = await lockSource(tx, entry)
    if (!source) return input
    const {round, form} = source
    const {appraisalRound, appraisalGrade, appraisalScore} = input.details
    const score = appraisalScore ? Math.round(Number(appraisalScore) * 100) : null
    const grade = score === null ? null : gradeOf(score, bandsOf(round))
    // If the user left the rating unchanged, it is recalculated from the new score.
    const contradicts = grade !== null && appraisalGrade !== grade && appraisalGrade !== entry.details.appraisalGrade
    const problems = [
      ...(appraisalRound === entry.details.appraisalRound
        ? []
        : [problemAt('appraisalRound', 'paperScores.problem.ofRound')]),
      ...(input.validFrom === entry.validFrom ? [] : [problemAt('validFrom', 'paperScores.problem.ofRound')]),
      ...(score === null ? [problemAt('appraisalScore', 'form.required')] : []),
      ...(contradicts ? [problemAt('appraisalGrade', 'paperScores.problem.grade', {grade})] : []),
    ]
    if (score === null || problems.length > 0) throw invalid(problems)
    if (score !== form.score) {
      await requireKeeper(tx, form)
      // Clear the results and behaviour scores, which no longer add up to the total. The levels remain on the
      // appraisal's segments.
      await results.change(tx, form, {score, grade, resultsScore: null, behaviourScore: null}, 'recorded-from-paper', {
        reason,
      })
      await followForms(tx, round, 'scores-corrected')
    }
    const details = {...input.details, appraisalGrade: grade, appraisalScore: formatDecimal(score, 2, {least: 2})}
    return {...input, details}
  },

  async withdraw(tx, entry, reason) {
    const source = await lockSource(tx, entry)
    if (!source) return
    await requireKeeper(tx, source.form)
    if (!isFromPaper(source.form)) throw conflict('paperScores.problem.takeBackOnForm')
    await withdrawScore(tx, source.form, reason)
  },
}
