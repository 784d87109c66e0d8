import {can, differs, type EventExtras, type Tx, translator} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {committeesOfKind, meetingsHeld} from '#modules/committee'
import {bangkokDay} from '#thai'
import {correctionReason, field, type Input, type Versioned} from '#web'
import {choice, optionalText} from '#web/fields'
import {sharesOfForm} from '../../appraisal/appraisal.store.ts'
import {isFromPaper} from '../../appraisal/appraisal.ts'
import {forms} from '../../appraisal/records.store.ts'
import {takeBack} from '../../appraisal/share.actions.ts'
import type {AppraisalTable} from '../../appraisal/tables.ts'
import {yesOrNo} from '../../forms.ts'
import {editableRound} from '../../round/round.actions.ts'
import {rounds} from '../../round/round.store.ts'
import {screeningSubject} from '../calibration.ts'
import type {AppraisalOpinionTable, AppraisalScreeningTable} from '../tables.ts'
import {storeScreening} from './round-screening.actions.ts'
import {
  firstScoredAt,
  lockOpinion,
  lockScreening,
  nameOnForm,
  opinionsOf,
  opinionsOnForms,
  opinionsOnLists,
  screenings,
  visibleScreening,
} from './screening.store.ts'
import {answers, screeningKind, underScreening} from './screening.ts'

export const screeningFields = {committeeId: field.reference()}
type ScreeningInput = Versioned<typeof screeningFields>

/**
 * The form fields for a screening opinion. It concerns one appraisal (`form`), one office's list (`unit`) or, without
 * either, the whole round.
 */
export const opinionFields = {
  meetingId: field.reference(),
  form: field.hidden(optionalText(26)),
  unit: field.hidden(optionalText(26)),
  agrees: yesOrNo('calibration.opinion.agrees', 'calibration.opinion.differs'),
  opinion: field.textarea(8000, {optional: true}),
}
type OpinionInput = Input<typeof opinionFields>

export const answerFields = {
  answer: field.custom({kind: 'radios'}, choice(answers)),
  answeredOn: field.actDay(),
  answerReason: field.textarea(8000),
  reason: field.omissible(correctionReason),
}
type AnswerInput = Versioned<typeof answerFields>

/**
 * Names the committee that screens a round. It can be replaced as long as it has given no opinion.
 * @throws Refusal invalid, conflict
 */
export async function nameCommittee(tx: Tx, roundId: string, {committeeId, version}: ScreeningInput): Promise<void> {
  const round = await editableRound(tx, roundId, 'open')
  const committee = (await committeesOfKind(tx.db, tx.ability, screeningKind)).find(({id}) => id === committeeId)
  if (!committee) throw invalidField('committeeId', 'form.choiceUnknown')
  const before = await lockScreening(tx.db, roundId)
  if ((before?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (before && (await opinionsOf(tx.db, roundId)).length > 0) throw conflict('calibration.problem.spoken')
  const {unitId} = round
  const input = {roundId, unitId, committeeId, committeeUnitId: committee.unitId}
  await screenings.put(tx, before, input, 'committee-named', {unitId})
}

/**
 * Loads a round's screening, and checks that the user may record opinions.
 * @throws Refusal not-found or forbidden.
 */
async function screeningFor(tx: Tx, roundId: string): Promise<AppraisalScreeningTable> {
  const screening = orNotFound(await visibleScreening(tx.db, tx.ability, roundId))
  if (!can(tx.ability, 'opine', screeningSubject, screening)) throw forbidden()
  return screening
}

/**
 * Records an opinion that the committee gave in one of its meetings. @throws Refusal not-found, forbidden, invalid,
 * conflict
 */
export async function recordOpinion(tx: Tx, roundId: string, input: OpinionInput): Promise<void> {
  const screening = await screeningFor(tx, roundId)
  const round = await rounds.locked(tx, roundId, null)
  if (round.destroyedOn) throw notFound()
  const meeting = (await meetingsHeld(tx.db, screening.committeeId)).find(({id}) => id === input.meetingId)
  if (!meeting) throw invalidField('meetingId', 'form.choiceUnknown')
  if (input.form !== null && !(await nameOnForm(tx.db, roundId, input.form)))
    throw invalidField('form', 'form.choiceUnknown')
  const form = input.form === null ? null : await forms.locked(tx, input.form, null)
  if (form && form.officialId === tx.actor.officialId) throw forbidden()
  if (form && !underScreening.includes(form.state)) throw conflict('calibration.problem.notScored')
  // Skip the date check for an imported total, because its time of entry is not the time at which it was scored.
  const scoredAt = form ? (isFromPaper(form) ? null : form.scoredAt) : await firstScoredAt(tx.db, roundId)
  const day = scoredAt && bangkokDay(scoredAt)
  if (day && meeting.heldOn < day) throw invalidField('meetingId', 'calibration.problem.beforeScores', {day})
  const about = {appraisalId: form?.id ?? null, unitId: form ? null : input.unit}
  const earlier = await opinionsOf(tx.db, roundId)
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
  await opinionsAbout(form).add(tx, row, 'screened', {unitId, ...(about.unitId && {after: {unitId: about.unitId}})})
  if (isConsentToAll(row) && !round.screenedOn) await storeScreening(tx, round, asScreening(row))
}

/**
 * Returns true if an opinion agrees with the whole round's list. Such an opinion is also stored as the round's
 * screening, so that it need not be entered twice.
 */
const isConsentToAll = (row: Pick<AppraisalOpinionTable, 'appraisalId' | 'unitId' | 'agrees'>): boolean =>
  row.agrees === 1 && row.appraisalId === null && row.unitId === null

const asScreening = ({heldOn, opinion}: Pick<AppraisalOpinionTable, 'heldOn' | 'opinion'>) => ({
  screenedOn: heldOn,
  screening: opinion ?? translator('th')('calibration.opinion.agrees'),
})

/**
 * Returns the writer for an opinion. An opinion on one appraisal is recorded in its result's history, and any other
 * opinion in the round's history.
 */
const opinionsAbout = (form: AppraisalTable | null) => (form ? opinionsOnForms : opinionsOnLists)

/**
 * Records or corrects the decision on a screening committee's objection. An appraisal that is to be reconsidered
 * returns to its appraiser.
 */
export async function answerOpinion(tx: Tx, roundId: string, id: string, input: AnswerInput): Promise<void> {
  const round = await editableRound(tx, roundId, 'open', 'told')
  const row = await lockOpinion(tx.db, roundId, id)
  if (!row || row.agrees === 1) throw notFound()
  const {version, reason, ...answer} = input
  if (row.version !== version || (row.answer !== null && !reason)) throw conflict('refusal.changed')
  if (answer.answeredOn > tx.today) throw invalidField('answeredOn', 'appraisal.problem.notYet')
  if (answer.answeredOn < row.heldOn)
    throw invalidField('answeredOn', 'calibration.problem.beforeMeeting', {day: row.heldOn})
  const form = row.appraisalId === null ? null : await forms.locked(tx, row.appraisalId, null)
  if (form) tx.require('edit', 'Appraisal', form)
  const goesBack = answer.answer === 'reconsidered' && row.answer !== 'reconsidered'
  const payload = form && goesBack ? await sendBack(tx, form) : {}
  await opinionsAbout(form).change(tx, row, answer, 'opinion-answered', {
    ...payload,
    ...(reason && {reason}),
    unitId: (form ?? round).unitId,
  })
}

/**
 * Withdraws a screening opinion that was entered in error. An appraisal already returned to its appraiser stays
 * reopened.
 */
export async function withdrawOpinion(tx: Tx, roundId: string, id: string, reason: string): Promise<void> {
  await screeningFor(tx, roundId)
  const round = await rounds.locked(tx, roundId, null)
  const row = orNotFound(await lockOpinion(tx.db, roundId, id))
  // Withdrawing an answered opinion also deletes the decision on it, which only HR may do.
  if (row.answer !== null) tx.require('edit', 'AppraisalRound', round)
  const form = row.appraisalId === null ? null : await forms.locked(tx, row.appraisalId, null)
  if (form && form.officialId === tx.actor.officialId) throw forbidden()
  await opinionsAbout(form).remove(tx, row, 'opinion-withdrawn', {unitId: (form ?? round).unitId, reason})
  if (isConsentToAll(row) && !differs(round, asScreening(row)))
    await rounds.change(tx, round, {screenedOn: null, screening: null}, 'screening-recorded', {reason})
}

/**
 * Returns an appraisal to its appraiser for rescoring.
 * @throws Refusal conflict if it is unscored or its result has been released.
 */
async function sendBack(tx: Tx, form: AppraisalTable): Promise<EventExtras> {
  if (!underScreening.includes(form.state)) throw conflict('calibration.problem.notScored')
  const shares = await sharesOfForm(tx.db, form.id)
  return takeBack(
    tx,
    form,
    shares.filter(({state}) => state === 'scored'),
  )
}
