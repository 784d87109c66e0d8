// What happens after a form is scored: superiors review it, and the official is told, acknowledges the result or files
// a grievance.

import {type Action, type Deps, differs, type Reasoned, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, Refusal} from '#lib'
import {isOwnFile, noteSuperior} from '#modules/personnel'
import {formsObjectedTo, hasOpenList} from '../calibration/screening/index.ts'
import {editableRound} from '../round/round.actions.ts'
import {roundById, rounds} from '../round/round.store.ts'
import type {Development, GrievanceInput, Outcome, Review, ReviewOnPaper, ToldOnPaper} from './appraisal.fields.ts'
import {deleteReviews, sharesOfForm, someUntold, tellReviewed} from './appraisal.store.ts'
import {appraisalSubject, type ReversibleStep, stepsToTakeBack} from './appraisal.ts'
import {fileResults, unfileResult} from './file-results.actions.ts'
import {houseAsOf} from './house.store.ts'
import {developments, forms, grievances, results, reviews} from './records.store.ts'
import {takeBack} from './share.actions.ts'
import {openPlaces} from './succession.actions.ts'
import type {AppraisalTable} from './tables.ts'

/** @throws Refusal not-found; forbidden; conflict: `version` is not the current one */
async function lockForm(
  tx: Tx,
  id: string,
  action: Action<'Appraisal'>,
  version: number | null,
): Promise<AppraisalTable> {
  if (!(await forms.one(tx.db, tx.ability, id))) throw notFound()
  // what somebody may do depends on the state, so whoever sent an old form is told of the change first
  const form = await forms.locked(tx, id, version)
  tx.require(action, appraisalSubject, form)
  return form
}

/**
 * A superior agrees with the scores, or disagrees and says why. The form then goes to the next superior, if there is
 * one.
 */
export async function reviewForm(tx: Tx, id: string, input: Review): Promise<void> {
  const form = await lockForm(tx, id, 'review', input.version)
  await takeReview(tx, form, {...input, on: tx.today, onPaper: false})
}

/** HR records a review that was signed on the printed form. @throws Refusal invalid at `on` */
export async function recordReviewOnPaper(tx: Tx, deps: Deps, id: string, input: ReviewOnPaper): Promise<void> {
  let form = await lockForm(tx, id, 'transcribe', input.version)
  if (input.on > tx.today) throw invalidField('on', 'appraisal.problem.notYet')
  const round = await roundById(tx.db, form.roundId)
  if (round && input.on < round.endsOn) throw invalidField('on', 'appraisal.problem.beforeEnd', {day: round.endsOn})
  const last = (await sharesOfForm(tx.db, id)).at(-1)
  if (round && last) {
    // it was signed by whoever was in office on its day, though the form may have passed on since
    const places = openPlaces(await houseAsOf(tx.db, form.unitId, round, input.on), form, last)
    if (differs(form, places)) {
      await forms.update(tx, form, places)
      form = await forms.locked(tx, id, null)
    }
  }
  const superiorId = form.state === 'scored' ? form.reviewerId : form.upperId
  await noteSuperior(tx, deps, 'appraisal-reviewed', {...form, superiorId}, input.on)
  await takeReview(tx, form, {...input, onPaper: true})
}

type Taken = Omit<ReviewOnPaper, 'version'> & {onPaper: boolean}

async function takeReview(tx: Tx, form: AppraisalTable, {agrees, reason, on, onPaper}: Taken): Promise<void> {
  const step = form.state === 'scored' ? 'reviewer' : 'upper'
  const hasUpper = form.upperId !== null || form.upperOffice !== null
  await forms.update(tx, form, {state: step === 'reviewer' && hasUpper ? 'forwarded' : 'reviewed'})
  const review = {
    appraisalId: form.id,
    step,
    agrees: agrees ? 1 : 0,
    reason,
    reviewedOn: on,
    onPaper: onPaper ? 1 : 0,
  } as const
  const verb = `${agrees ? 'agreed-to' : 'differed-from'}${onPaper ? '-on-paper' : ''}`
  await reviews.add(tx, review, verb, {unitId: form.unitId, ...(reason && {reason})})
}

/**
 * Tells the result to every official whose form is reviewed, and adds it to their file. It can be repeated for forms
 * that are reviewed later; the round stays open until everybody has been told.
 * @returns how many were told @throws Refusal conflict: nothing is reviewed, or the screening committee objects to a
 * list and nobody has decided yet
 */
export async function tellResults(tx: Tx, roundId: string): Promise<number> {
  const round = await editableRound(tx, roundId, 'open', 'told')
  if (await hasOpenList(tx.db, roundId)) throw conflict('calibration.problem.listOpen')
  const count = await tellReviewed(tx.db, roundId, tx.today)
  if (count === 0) {
    const objected = await formsObjectedTo(tx.db, roundId)
    if (objected > 0) throw new Refusal('conflict', {key: 'calibration.problem.formsOpen', values: {count: objected}})
    throw conflict('appraisalRound.problem.noneReviewed')
  }
  const state = (await someUntold(tx.db, roundId)) ? 'open' : 'told'
  await rounds.change(tx, round, {state, toldOn: round.toldOn ?? tx.today}, 'results-told', {after: {count}})
  await fileResults(tx, round)
  return count
}

export async function acknowledge(tx: Tx, id: string, version: number): Promise<void> {
  const form = await lockForm(tx, id, 'acknowledge', version)
  await forms.change(tx, form, {state: 'acknowledged', acknowledgedOn: tx.today}, 'acknowledged')
}

/**
 * Records that the official signed the printed result, or refused to, and who witnessed the refusal. @throws Refusal
 * invalid at `on`
 */
export async function recordToldOnPaper(tx: Tx, id: string, input: ToldOnPaper): Promise<void> {
  const form = await lockForm(tx, id, 'witness', input.version)
  const {signed, on, witness, reason} = input
  if (on > tx.today) throw invalidField('on', 'appraisal.problem.notYet')
  if (form.toldOn !== null && on < form.toldOn)
    throw invalidField('on', 'appraisal.problem.beforeTold', {day: form.toldOn})
  const refusal = signed ? {} : {refusalWitness: witness, refusalReason: reason}
  const verb = signed ? 'acknowledged-on-paper' : 'acknowledgement-refused'
  await forms.change(tx, form, {state: 'acknowledged', acknowledgedOn: on, ...refusal}, verb)
}

/**
 * Adds something the official is to learn; official and assessor both may. @throws Refusal forbidden: the result has
 * been told
 */
export async function planDevelopment(tx: Tx, id: string, input: Development): Promise<void> {
  const {unitId} = await lockForm(tx, id, 'develop', null)
  await developments.add(tx, {appraisalId: id, ...input}, 'development-planned', {unitId})
}

export const developmentWithdrawal = developments.withdrawal({
  parent: (tx, id) => lockForm(tx, id, 'develop', null),
  version: 'none',
  apply: (tx, entry, _, {parent: {unitId}}) => developments.remove(tx, entry, 'development-dropped', {unitId}),
})

/** Records that the official has complained about the result, and to whom. @throws Refusal invalid at `filedOn` */
export async function fileGrievance(tx: Tx, id: string, input: GrievanceInput): Promise<void> {
  const form = await lockForm(tx, id, 'grieve', null)
  if (input.filedOn > tx.today) throw invalidField('filedOn', 'appraisal.problem.notYet')
  if (form.toldOn !== null && input.filedOn < form.toldOn)
    throw invalidField('filedOn', 'appraisal.problem.beforeTold', {day: form.toldOn})
  const {officialId, unitId} = form
  await grievances.add(tx, null, {appraisalId: id, officialId, unitId, ...input}, 'filed')
}

/** Records how a grievance was decided. @throws Refusal invalid at `decidedOn`; conflict: already decided */
export async function recordOutcome(tx: Tx, id: string, grievanceId: string, input: Outcome): Promise<void> {
  const {version, ...outcome} = input
  const row = await grievances.lockForUpdate(tx, grievanceId, 'edit', version)
  if (row.appraisalId !== id) throw notFound()
  if (await isOwnFile(tx, row.officialId)) throw forbidden()
  if (row.decidedOn !== null) throw conflict('refusal.changed')
  if (outcome.decidedOn > tx.today) throw invalidField('decidedOn', 'appraisal.problem.notYet')
  if (outcome.decidedOn < row.filedOn)
    throw invalidField('decidedOn', 'appraisal.problem.beforeFiled', {day: row.filedOn})
  await grievances.change(tx, row, outcome, 'decided')
}

// Takes back steps of an appraisal, and grievances, that were entered by mistake.

const unacknowledged = {acknowledgedOn: null, refusalWitness: null, refusalReason: null}

/** Takes back a step and all after it. A result that was told leaves the personnel file until it is told again. */
export async function takeBackStep(
  tx: Tx,
  {id, roundId}: {id: string; roundId: string},
  {step, reason, version}: Reasoned & {step: ReversibleStep; version: number},
): Promise<void> {
  const round = await rounds.locked(tx, roundId, null)
  const form = await forms.lockForUpdate(tx, id, 'edit', version)
  if (!stepsToTakeBack(form).includes(step)) throw invalidField('step', 'form.choiceUnknown')
  if (step === 'acknowledgement')
    return forms.change(tx, form, {...unacknowledged, state: 'told'}, 'acknowledgement-taken-back', {reason})
  if (form.toldOn !== null) {
    // in the history that the official still reads, so that he learns why his result is gone
    await forms.change(tx, form, {...unacknowledged, toldOn: null}, 'telling-taken-back', {reason})
    await unfileResult(tx, round, form, reason)
    if (round.state === 'told') await rounds.change(tx, round, {state: 'open'}, 'reopened')
  }
  if (step === 'scores')
    return results.tell(tx, form, 'share-reopened', {
      ...(await takeBack(tx, form, await sharesOfForm(tx.db, id))),
      reason,
    })
  await deleteReviews(tx.db, id)
  await results.change(tx, form, {state: 'scored'}, 'reviews-taken-back', {reason})
}

/** @throws Refusal forbidden: it is somebody else's; conflict: it is decided */
export const grievanceWithdrawal = grievances.withdrawal({
  action: 'withdraw',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn !== null) throw conflict('appraisal.problem.grievanceDecided')
    const {roundId} = await forms.require(tx.db, tx.ability, row.appraisalId, 'read')
    await grievances.remove(tx, row, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  },
})

/** Takes back its outcome. @throws Refusal conflict: it has none */
export const outcomeWithdrawal = grievances.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn === null) throw conflict('refusal.changed')
    await grievances.change(tx, row, {outcome: null, decidedOn: null}, 'reopened', {reason})
  },
})
