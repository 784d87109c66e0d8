// The actions on a scored appraisal: superiors review it, HR releases the result, and the official acknowledges it or
// files a grievance. Steps and grievances entered in error can be withdrawn.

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

/**
 * Locks an appraisal and checks that the user may perform `action` on it.
 * @throws Refusal not-found or forbidden; conflict if `version` is stale.
 */
async function lockForm(
  tx: Tx,
  id: string,
  action: Action<'Appraisal'>,
  version: number | null,
): Promise<AppraisalTable> {
  if (!(await forms.one(tx.db, tx.ability, id))) throw notFound()
  // Check the version before the permission, which depends on the status, so that a stale form gives a conflict error.
  const form = await forms.locked(tx, id, version)
  tx.require(action, appraisalSubject, form)
  return form
}

/**
 * Records that a superior agrees with an appraisal's scores, or disagrees with a reason. The appraisal then goes to the
 * next superior, if there is one.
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
    // Attribute the review to the superior in office on its date, even if the appraisal has since passed to a
    // successor.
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
 * Releases every reviewed result of a round to its official, and adds it to the personnel file. It can be repeated for
 * appraisals reviewed later; the round stays open until all results are released.
 * @returns The number of results released.
 * @throws Refusal conflict if nothing is reviewed, or an objection of the screening committee is undecided.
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
 * Adds a development need to an appraisal. Both the official and the appraiser may do so.
 * @throws Refusal forbidden once the result has been released.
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


const unacknowledged = {acknowledgedOn: null, refusalWitness: null, refusalReason: null}

/**
 * Reverts a step of an appraisal and all later steps. A released result is removed from the personnel file until it is
 * released again.
 */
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
    // Record this in the appraisal's history, which the official can still read, so that they see why the result
    // disappeared.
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

/**
 * Withdraws a grievance about an appraisal.
 * @throws Refusal forbidden if the user may not withdraw it; conflict if it has been decided.
 */
export const grievanceWithdrawal = grievances.withdrawal({
  action: 'withdraw',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn !== null) throw conflict('appraisal.problem.grievanceDecided')
    const {roundId} = await forms.require(tx.db, tx.ability, row.appraisalId, 'read')
    await grievances.remove(tx, row, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  },
})

/**
 * Withdraws the recorded outcome of a grievance, which reopens it.
 * @throws Refusal conflict if it has no outcome.
 */
export const outcomeWithdrawal = grievances.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn === null) throw conflict('refusal.changed')
    await grievances.change(tx, row, {outcome: null, decidedOn: null}, 'reopened', {reason})
  },
})
