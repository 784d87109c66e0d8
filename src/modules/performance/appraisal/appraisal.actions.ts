// The actions on a scored appraisal: superiors review it, HR releases the result, and the official acknowledges it or
// files a grievance. Steps and grievances entered in error can be withdrawn.

import {type Action, type Deps, hasChangedFields, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, Refusal} from '#lib'
import {isOwnPersonnelFile, recordSuperiorSignature} from '#modules/personnel'
import {countAppraisalsBlockedByObjection, hasUndecidedScoreListObjection} from '../calibration/screening/index.ts'
import {lockEditableAppraisalRound} from '../round/round.actions.ts'
import {appraisalRounds, roundById} from '../round/round.store.ts'
import type {
  AppraisalDevelopmentInput,
  AppraisalReviewInput,
  GrievanceInput,
  GrievanceOutcomeInput,
  PaperAcknowledgementInput,
  ReviewOnPaper,
} from './appraisal.fields.ts'
import {
  deleteAppraisalReviews,
  hasUnreleasedResults,
  listAppraisalSegments,
  markReviewedResultsReleased,
} from './appraisal.store.ts'
import {appraisalSubject, listReversibleAppraisalSteps, type ReversibleAppraisalStep} from './appraisal.ts'
import {addResultsToPersonnelFiles, removeResultFromPersonnelFile} from './file-results.actions.ts'
import {loadHierarchyWithSuccessors} from './hierarchy.store.ts'
import {
  appraisalDevelopmentNeeds,
  appraisalForms,
  appraisalGrievances,
  appraisalResultEntity,
  appraisalReviews,
} from './records.store.ts'
import {resetAppraisalScores} from './share.actions.ts'
import {resolvePendingStepSuperiors} from './succession.actions.ts'
import type {AppraisalTable} from './tables.ts'

/**
 * Locks an appraisal and checks that the user may perform `action` on it.
 * @throws Refusal not-found or forbidden; conflict if `version` is stale.
 */
async function lockAppraisal(
  tx: Tx,
  id: string,
  action: Action<'Appraisal'>,
  version: number | null,
): Promise<AppraisalTable> {
  if (!(await appraisalForms.one(tx.db, tx.ability, id))) throw notFound()
  // Check the version before the permission. Another user may have changed the appraisal's status, on which the
  // permission depends. An outdated form should then fail with 'conflict' instead of 'forbidden'.
  const form = await appraisalForms.locked(tx, id, version)
  tx.require(action, appraisalSubject, form)
  return form
}

/**
 * Records that a superior agrees with an appraisal's scores, or disagrees with a reason. The appraisal then goes to the
 * next superior, if there is one.
 */
export async function reviewAppraisal(tx: Tx, id: string, input: AppraisalReviewInput): Promise<void> {
  const form = await lockAppraisal(tx, id, 'review', input.version)
  await saveReview(tx, form, {...input, on: tx.today, onPaper: false})
}

/** HR records a review that was signed on the printed form. @throws Refusal invalid at `on` */
export async function recordReviewOnPaper(tx: Tx, deps: Deps, id: string, input: ReviewOnPaper): Promise<void> {
  let form = await lockAppraisal(tx, id, 'transcribe', input.version)
  if (input.on > tx.today) throw invalidField('on', 'appraisal.problem.notYet')
  const round = await roundById(tx.db, form.roundId)
  if (round && input.on < round.endsOn) throw invalidField('on', 'appraisal.problem.beforeEnd', {day: round.endsOn})
  const last = (await listAppraisalSegments(tx.db, id)).at(-1)
  if (round && last) {
    // Attribute the review to the superior in office on its date, even if the appraisal has since passed to a
    // successor.
    const places = resolvePendingStepSuperiors(
      await loadHierarchyWithSuccessors(tx.db, form.unitId, round, input.on),
      form,
      last,
    )
    if (hasChangedFields(form, places)) {
      await appraisalForms.update(tx, form, places)
      form = await appraisalForms.locked(tx, id, null)
    }
  }
  const superiorId = form.state === 'scored' ? form.reviewerId : form.upperId
  await recordSuperiorSignature(tx, deps, 'appraisal-reviewed', {...form, superiorId}, input.on)
  await saveReview(tx, form, {...input, onPaper: true})
}

type ReviewDetails = Omit<ReviewOnPaper, 'version'> & {onPaper: boolean}

async function saveReview(tx: Tx, form: AppraisalTable, {agrees, reason, on, onPaper}: ReviewDetails): Promise<void> {
  const step = form.state === 'scored' ? 'reviewer' : 'upper'
  const hasUpper = form.upperId !== null || form.upperOffice !== null
  await appraisalForms.update(tx, form, {state: step === 'reviewer' && hasUpper ? 'forwarded' : 'reviewed'})
  const review = {
    appraisalId: form.id,
    step,
    agrees: agrees ? 1 : 0,
    reason,
    reviewedOn: on,
    onPaper: onPaper ? 1 : 0,
  } as const
  const verb = `${agrees ? 'agreed-to' : 'differed-from'}${onPaper ? '-on-paper' : ''}`
  await appraisalReviews.add(tx, review, verb, {unitId: form.unitId, ...(reason && {reason})})
}

/**
 * Releases every reviewed result of a round to its official, and adds it to the personnel file. It can be repeated for
 * appraisals reviewed later; the round stays open until all results are released.
 * @returns The number of results released.
 * @throws Refusal conflict if nothing is reviewed, or an objection of the screening committee is undecided.
 */
export async function releaseAppraisalResults(tx: Tx, roundId: string): Promise<number> {
  const round = await lockEditableAppraisalRound(tx, roundId, 'open', 'told')
  if (await hasUndecidedScoreListObjection(tx.db, roundId)) throw conflict('calibration.problem.listOpen')
  const count = await markReviewedResultsReleased(tx.db, roundId, tx.today)
  if (count === 0) {
    const objected = await countAppraisalsBlockedByObjection(tx.db, roundId)
    if (objected > 0) throw new Refusal('conflict', {key: 'calibration.problem.formsOpen', values: {count: objected}})
    throw conflict('appraisalRound.problem.noneReviewed')
  }
  const state = (await hasUnreleasedResults(tx.db, roundId)) ? 'open' : 'told'
  await appraisalRounds.change(tx, round, {state, toldOn: round.toldOn ?? tx.today}, 'results-told', {after: {count}})
  await addResultsToPersonnelFiles(tx, round)
  return count
}

export async function acknowledgeAppraisal(tx: Tx, id: string, version: number): Promise<void> {
  const form = await lockAppraisal(tx, id, 'acknowledge', version)
  await appraisalForms.change(tx, form, {state: 'acknowledged', acknowledgedOn: tx.today}, 'acknowledged')
}

/**
 * Records that the official signed the printed result, or refused to, and who witnessed the refusal. @throws Refusal
 * invalid at `on`
 */
export async function recordAcknowledgementOnPaper(
  tx: Tx,
  id: string,
  input: PaperAcknowledgementInput,
): Promise<void> {
  const form = await lockAppraisal(tx, id, 'witness', input.version)
  const {signed, on, witness, reason} = input
  tx.recordsSignedPaper()
  const refusal = signed ? {} : {refusalWitness: witness, refusalReason: reason}
  const verb = signed ? 'acknowledged-on-paper' : 'acknowledgement-refused'
  await appraisalForms.change(tx, form, {state: 'acknowledged', acknowledgedOn: on, ...refusal}, verb)
}

/**
 * Adds a development need to an appraisal. Both the official and the appraiser may do so.
 * @throws Refusal forbidden once the result has been released.
 */
export async function addAppraisalDevelopmentNeed(tx: Tx, id: string, input: AppraisalDevelopmentInput): Promise<void> {
  const {unitId} = await lockAppraisal(tx, id, 'develop', null)
  await appraisalDevelopmentNeeds.add(tx, {appraisalId: id, ...input}, 'development-planned', {unitId})
}

export const developmentNeedWithdrawal = appraisalDevelopmentNeeds.withdrawal({
  parent: (tx, id) => lockAppraisal(tx, id, 'develop', null),
  version: 'none',
  apply: (tx, entry, _, {parent: {unitId}}) =>
    appraisalDevelopmentNeeds.remove(tx, entry, 'development-dropped', {unitId}),
})

/** Records that the official has complained about the result, and to whom. @throws Refusal invalid at `filedOn` */
export async function fileAppraisalGrievance(tx: Tx, id: string, input: GrievanceInput): Promise<void> {
  const {officialId, unitId} = await lockAppraisal(tx, id, 'grieve', null)
  await appraisalGrievances.add(tx, null, {appraisalId: id, officialId, unitId, ...input}, 'filed')
}

/** Records how a grievance was decided. @throws Refusal invalid at `decidedOn`; conflict: already decided */
export async function recordGrievanceOutcome(
  tx: Tx,
  id: string,
  grievanceId: string,
  input: GrievanceOutcomeInput,
): Promise<void> {
  const {version, ...outcome} = input
  const row = await appraisalGrievances.lockForUpdate(tx, grievanceId, 'edit', version)
  if (row.appraisalId !== id) throw notFound()
  if (await isOwnPersonnelFile(tx, row.officialId)) throw forbidden()
  if (row.decidedOn !== null) throw conflict('refusal.changed')
  await appraisalGrievances.change(tx, row, outcome, 'decided')
}

const unacknowledged = {acknowledgedOn: null, refusalWitness: null, refusalReason: null}

/**
 * Reverts a step of an appraisal and all later steps. A released result is removed from the personnel file until it is
 * released again.
 */
export async function revertAppraisalStep(
  tx: Tx,
  {id, roundId}: {id: string; roundId: string},
  {step, reason, version}: ReasonOnlyInput & {step: ReversibleAppraisalStep; version: number},
): Promise<void> {
  const round = await appraisalRounds.locked(tx, roundId, null)
  const form = await appraisalForms.lockForUpdate(tx, id, 'edit', version)
  if (!listReversibleAppraisalSteps(form).includes(step)) throw invalidField('step', 'form.choiceUnknown')
  if (step === 'acknowledgement')
    return appraisalForms.change(tx, form, {...unacknowledged, state: 'told'}, 'acknowledgement-taken-back', {reason})
  if (form.toldOn !== null) {
    // Record this in the appraisal's history, which the official can still read, so that they see why the result
    // disappeared.
    await appraisalForms.change(tx, form, {...unacknowledged, toldOn: null}, 'telling-taken-back', {reason})
    await removeResultFromPersonnelFile(tx, round, form, reason)
    if (round.state === 'told') await appraisalRounds.change(tx, round, {state: 'open'}, 'reopened')
  }
  if (step === 'scores')
    return appraisalResultEntity.tell(tx, form, 'share-reopened', {
      ...(await resetAppraisalScores(tx, form, await listAppraisalSegments(tx.db, id))),
      reason,
    })
  await deleteAppraisalReviews(tx.db, id)
  await appraisalResultEntity.change(tx, form, {state: 'scored'}, 'reviews-taken-back', {reason})
}

/**
 * Withdraws a grievance about an appraisal.
 * @throws Refusal forbidden if the user may not withdraw it; conflict if it has been decided.
 */
export const grievanceWithdrawal = appraisalGrievances.withdrawal({
  action: 'withdraw',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    if (row.decidedOn !== null) throw conflict('appraisal.problem.grievanceDecided')
    const {roundId} = await appraisalForms.require(tx.db, tx.ability, row.appraisalId, 'read')
    await appraisalGrievances.remove(tx, row, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  },
})

/**
 * Withdraws the recorded outcome of a grievance, which reopens it.
 * @throws Refusal conflict if it has no outcome.
 */
export const grievanceOutcomeWithdrawal = appraisalGrievances.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    if (row.decidedOn === null) throw conflict('refusal.changed')
    await appraisalGrievances.change(tx, row, {outcome: null, decidedOn: null}, 'reopened', {reason})
  },
})
