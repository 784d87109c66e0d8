import {can, type ExtraEventFields, hasChangedFields, type Tx, translator} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {committeesOfKind, listRecentHeldMeetings} from '#modules/committee'
import {bangkokDay} from '#thai'
import {correctionReason, field, type Input, type VersionedInput} from '#web'
import {optionalText, requiredChoice} from '#web/fields'
import {listAppraisalSegments} from '../../appraisal/appraisal.store.ts'
import {isImportedAppraisal} from '../../appraisal/appraisal.ts'
import {appraisalForms} from '../../appraisal/records.store.ts'
import {resetAppraisalScores} from '../../appraisal/share.actions.ts'
import type {AppraisalTable} from '../../appraisal/tables.ts'
import {requiredYesNoField} from '../../forms.ts'
import {lockEditableAppraisalRound} from '../../round/round.actions.ts'
import {appraisalRounds} from '../../round/round.store.ts'
import {screeningSubject} from '../calibration.ts'
import type {AppraisalOpinionTable, AppraisalScreeningTable} from '../tables.ts'
import {saveRoundScreening} from './round-screening.actions.ts'
import {
  appraisalScreenings,
  findAppraiseeName,
  findFirstScoringTime,
  findVisibleScreening,
  individualScreeningOpinions,
  listScreeningOpinions,
  lockScreening,
  lockScreeningOpinion,
  roundScreeningOpinions,
} from './screening.store.ts'
import {screenableAppraisalStates, screeningCommitteeKind, screeningObjectionAnswers} from './screening.ts'

export const screeningCommitteeFields = {committeeId: field.reference()}
type ScreeningInput = VersionedInput<typeof screeningCommitteeFields>

/**
 * The form fields for a screening opinion. It concerns one appraisal (`form`), one office's list (`unit`) or, without
 * either, the whole round.
 */
export const screeningOpinionFields = {
  meetingId: field.reference(),
  form: field.hidden(optionalText(26)),
  unit: field.hidden(optionalText(26)),
  agrees: requiredYesNoField('calibration.opinion.agrees', 'calibration.opinion.differs'),
  opinion: field.textarea(8000, {optional: true}),
}
type OpinionInput = Input<typeof screeningOpinionFields>

export const screeningAnswerFields = {
  answer: field.custom({kind: 'radios'}, requiredChoice(screeningObjectionAnswers)),
  answeredOn: field.actDay(),
  answerReason: field.textarea(8000),
  reason: field.asRemovableField(correctionReason),
}
type AnswerInput = VersionedInput<typeof screeningAnswerFields>

/**
 * Names the committee that screens a round. It can be replaced as long as it has given no opinion.
 * @throws Refusal invalid, conflict
 */
export async function assignScreeningCommittee(
  tx: Tx,
  roundId: string,
  {committeeId, version}: ScreeningInput,
): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, roundId, 'open')
  const committee = (await committeesOfKind(tx.db, tx.ability, screeningCommitteeKind)).find(
    ({id}) => id === committeeId,
  )
  if (!committee) throw invalidField('committeeId', 'form.choiceUnknown')
  const before = await lockScreening(tx.db, roundId)
  if ((before?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (before && (await listScreeningOpinions(tx.db, roundId)).length > 0) throw conflict('calibration.problem.spoken')
  const {unitId} = round
  const input = {roundId, unitId, committeeId, committeeUnitId: committee.unitId}
  await appraisalScreenings.put(tx, before, input, 'committee-named', {unitId})
}

/**
 * Loads a round's screening, and checks that the user may record opinions.
 * @throws Refusal not-found or forbidden.
 */
async function requireScreeningForOpinion(tx: Tx, roundId: string): Promise<AppraisalScreeningTable> {
  const screening = orNotFound(await findVisibleScreening(tx.db, tx.ability, roundId))
  if (!can(tx.ability, 'opine', screeningSubject, screening)) throw forbidden()
  return screening
}

/**
 * Records an opinion that the committee gave in one of its meetings. @throws Refusal not-found, forbidden, invalid,
 * conflict
 */
export async function recordScreeningOpinion(tx: Tx, roundId: string, input: OpinionInput): Promise<void> {
  const screening = await requireScreeningForOpinion(tx, roundId)
  const round = await appraisalRounds.locked(tx, roundId, null)
  if (round.destroyedOn) throw notFound()
  const meeting = (await listRecentHeldMeetings(tx.db, screening.committeeId)).find(({id}) => id === input.meetingId)
  if (!meeting) throw invalidField('meetingId', 'form.choiceUnknown')
  if (input.form !== null && !(await findAppraiseeName(tx.db, roundId, input.form)))
    throw invalidField('form', 'form.choiceUnknown')
  const form = input.form === null ? null : await appraisalForms.locked(tx, input.form, null)
  if (form && form.officialId === tx.actor.officialId) throw forbidden()
  if (form && !screenableAppraisalStates.includes(form.state)) throw conflict('calibration.problem.notScored')
  // The screening meeting must not be dated before the scoring. Skip this check for an imported appraisal, whose
  // timestamp says when it was imported rather than when it was scored.
  const scoredAt = form
    ? isImportedAppraisal(form)
      ? null
      : form.scoredAt
    : await findFirstScoringTime(tx.db, roundId)
  const day = scoredAt && bangkokDay(scoredAt)
  if (day && meeting.heldOn < day) throw invalidField('meetingId', 'calibration.problem.beforeScores', {day})
  const about = {appraisalId: form?.id ?? null, unitId: form ? null : input.unit}
  const earlier = await listScreeningOpinions(tx.db, roundId)
  const isRepeated = earlier.some(
    (each) => each.appraisalId === about.appraisalId && each.unitId === about.unitId && each.meetingId === meeting.id,
  )
  if (isRepeated) throw conflict('calibration.problem.saidAlready')
  const row = {
    roundId,
    ...about,
    meetingId: meeting.id,
    meetingNumber: `${meeting.number}/${meeting.year}`,
    heldOn: meeting.heldOn,
    agrees: input.agrees ? 1 : 0,
    opinion: input.opinion,
  }
  const {unitId} = form ?? round
  await getOpinionWriter(form).add(tx, row, 'screened', {unitId, ...(about.unitId && {after: {unitId: about.unitId}})})
  if (isConsentToAll(row) && !round.screenedOn) await saveRoundScreening(tx, round, asScreening(row))
}

/**
 * Whether a screening committee's opinion approves all results of an appraisal round, rather than those of one unit or
 * person. Such an opinion is also copied to the round's own screening fields, so that users need not enter it twice.
 */
const isConsentToAll = (row: Pick<AppraisalOpinionTable, 'appraisalId' | 'unitId' | 'agrees'>): boolean =>
  row.agrees === 1 && row.appraisalId === null && row.unitId === null

const asScreening = ({heldOn, opinion}: Pick<AppraisalOpinionTable, 'heldOn' | 'opinion'>) => ({
  screenedOn: heldOn,
  screening: opinion ?? translator('th')('calibration.opinion.agrees'),
})

/**
 * Chooses the table writer that saves and logs a screening committee's opinion. An opinion on one appraisal is logged
 * in the history of that appraisal's result, and any other opinion in the history of the round.
 */
const getOpinionWriter = (form: AppraisalTable | null) => (form ? individualScreeningOpinions : roundScreeningOpinions)

/**
 * Records or corrects the decision on a screening committee's objection. An appraisal that is to be reconsidered
 * returns to its appraiser.
 */
export async function decideScreeningObjection(tx: Tx, roundId: string, id: string, input: AnswerInput): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, roundId, 'open', 'told')
  const row = await lockScreeningOpinion(tx.db, roundId, id)
  if (!row || row.agrees === 1) throw notFound()
  const {version, reason, ...answer} = input
  if (row.version !== version || (row.answer !== null && !reason)) throw conflict('refusal.changed')
  if (answer.answeredOn > tx.today) throw invalidField('answeredOn', 'appraisal.problem.notYet')
  if (answer.answeredOn < row.heldOn)
    throw invalidField('answeredOn', 'calibration.problem.beforeMeeting', {day: row.heldOn})
  const form = row.appraisalId === null ? null : await appraisalForms.locked(tx, row.appraisalId, null)
  if (form) tx.require('edit', 'Appraisal', form)
  const goesBack = answer.answer === 'reconsidered' && row.answer !== 'reconsidered'
  const payload = form && goesBack ? await returnToAssessor(tx, form) : {}
  await getOpinionWriter(form).change(tx, row, answer, 'opinion-answered', {
    ...payload,
    ...(reason && {reason}),
    unitId: (form ?? round).unitId,
  })
}

/**
 * Withdraws a screening opinion that was entered in error. An appraisal already returned to its appraiser stays
 * reopened.
 */
export async function withdrawScreeningOpinion(tx: Tx, roundId: string, id: string, reason: string): Promise<void> {
  await requireScreeningForOpinion(tx, roundId)
  const round = await appraisalRounds.locked(tx, roundId, null)
  const row = orNotFound(await lockScreeningOpinion(tx.db, roundId, id))
  // If the screening committee's opinion has already been decided on, withdrawing it deletes that decision too. Only HR
  // may do that.
  if (row.answer !== null) tx.require('edit', 'AppraisalRound', round)
  const form = row.appraisalId === null ? null : await appraisalForms.locked(tx, row.appraisalId, null)
  if (form && form.officialId === tx.actor.officialId) throw forbidden()
  await getOpinionWriter(form).remove(tx, row, 'opinion-withdrawn', {unitId: (form ?? round).unitId, reason})
  if (isConsentToAll(row) && !hasChangedFields(round, asScreening(row)))
    await appraisalRounds.change(tx, round, {screenedOn: null, screening: null}, 'screening-recorded', {reason})
}

/**
 * Returns an appraisal to its appraiser for rescoring.
 * @throws Refusal conflict if it is unscored or its result has been released.
 */
async function returnToAssessor(tx: Tx, form: AppraisalTable): Promise<ExtraEventFields> {
  if (!screenableAppraisalStates.includes(form.state)) throw conflict('calibration.problem.notScored')
  const shares = await listAppraisalSegments(tx.db, form.id)
  return resetAppraisalScores(
    tx,
    form,
    shares.filter(({state}) => state === 'scored'),
  )
}
