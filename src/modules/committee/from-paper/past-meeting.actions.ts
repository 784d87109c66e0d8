// Records a meeting that was held before it was entered in Mukda. Its minutes stay on paper, and its resolutions are
// copied from them.

import {can, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {filesOfRecord, removeFile} from '#services/files'
import {recordSignature, type ScannedPaper, type SignatureHandler, withdrawPaperEntries} from '#services/signatures'
import {arabicDigits} from '#thai'
import {buildFieldError} from '#web/fields'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {syncPaperMinutesConfirmations} from '../agenda/confirmation-item.ts'
import {buildChairSigningPolicy} from '../committee/chair.ts'
import {listMeetingDateProblems, listNewMeetingDateProblems} from '../meeting/meeting.invariants.ts'
import {
  deleteMeetingReplies,
  findMeetingByNumber,
  lockCommitteeRow,
  meetingById,
  meetings,
} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingSubject, meetingYearOf} from '../meeting/meeting.ts'
import {indexResolutionTexts} from '../register/search.store.ts'
import {resolutions} from '../resolution/resolution.store.ts'
import type {CommitteeTable, MeetingTable} from '../tables.ts'
import type {PastMeetingInput} from './past-meeting.fields.ts'
import {
  isMeetingCitedInAppraisal,
  listAllMeetingResolutions,
  loadMinutesConfirmationDates,
} from './past-meeting.store.ts'
import {addResolutionFromPaper, removeResolutionFromPaper} from './past-resolution.actions.ts'

/** The forms of a meeting from paper call its date `doneOn`. */
const atPaperDate = (problems: readonly Problem[]): Problem[] => problems.map((each) => ({...each, field: 'doneOn'}))

type PastMeeting = Omit<ScannedPaper, 'paperNumber'> &
  Pick<MeetingTable, 'number' | 'startsAt' | 'place'> & {secret: boolean}

/**
 * Adds an ended meeting that is recorded from paper. The caller must lock the committee and check the permission to
 * edit it.
 * @throws Refusal invalid at `doneOn` and `number`
 */
export async function addPastMeeting(tx: Tx, deps: Deps, committee: CommitteeTable, input: PastMeeting) {
  const {id: committeeId, unitId} = committee
  const {number, doneOn: heldOn, startsAt, place} = input
  const year = meetingYearOf(heldOn)
  const problems = atPaperDate(listNewMeetingDateProblems(tx.today, committee, {state: 'ended', heldOn}))
  if (await findMeetingByNumber(tx.db, committeeId, year, number))
    problems.push(buildFieldError('number', 'meeting.problem.numberTaken', {number, year}))
  if (problems.length > 0) throw invalid(problems)
  const ended = {committeeId, unitId, number, year, heldOn, startsAt, place, state: 'ended'} as const
  const id = await meetings.add(
    tx,
    null,
    {...ended, secret: input.secret ? 1 : null, electronic: 0, announcedBefore: 0, recallStated: 0},
    'copied',
  )
  await recordSignature(tx, deps, 'meeting-held', {subjectId: id, unitId}, {...input, paperNumber: `${number}/${year}`})
  const row = await meetings.locked(tx, id, null)
  await syncPaperMinutesConfirmations(tx, row)
  return row
}

/**
 * Records a past meeting and its resolutions from the paper minutes.
 * @returns the meeting's ID
 * @throws Refusal invalid
 */
export async function recordPastMeeting(tx: Tx, deps: Deps, input: PastMeetingInput): Promise<string> {
  const committee = await lockCommitteeRow(tx.db, input.committeeId)
  if (!committee || !can(tx.ability, 'edit', 'Committee', committee))
    throw invalidField('committeeId', 'form.choiceRequired')
  const meeting = await addPastMeeting(tx, deps, committee, input)
  for (const {title, text, who, dueOn} of input.resolutions)
    if (title !== null && text !== null) await addResolutionFromPaper(tx, meeting, {title, text, who, dueOn})
  return meeting.id
}

/**
 * Asserts that a meeting was recorded from paper.
 * @throws Refusal conflict
 */
export function assertMeetingFromPaper(row: MeetingTable): void {
  if (!isMeetingFromPaper(row)) throw conflict('pastMeeting.problem.notFromPaper')
}

export async function lockPastMeeting(tx: Tx, id: string, version: number | null): Promise<MeetingTable> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', version)
  assertMeetingFromPaper(row)
  return row
}

export const pastMeetingPlaceCorrection = meetings.correction({
  action: 'edit',
  guard: (_, row) => assertMeetingFromPaper(row),
  verb: 'changed',
})

/**
 * Deletes a past meeting that was entered by mistake, which frees its number. The audit trail keeps its content.
 * @throws Refusal conflict: a later meeting has confirmed its minutes, or another record refers to it
 */
export const pastMeetingWithdrawal = meetings.withdrawal({
  action: 'edit',
  guard: (_, row) => assertMeetingFromPaper(row),
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const {id} = row
    if ((await loadMinutesConfirmationDates(tx.db, [id])).size > 0 || (await isMeetingCitedInAppraisal(tx.db, id)))
      throw conflict('pastMeeting.problem.inUse')
    for (const resolution of await listAllMeetingResolutions(tx.db, id))
      await removeResolutionFromPaper(tx, resolution, reason)
    await withdrawPaperEntries(tx, {subject: meetingSubject, id}, reason)
    for (const file of await filesOfRecord(tx.db, meetingSubject, id)) await removeFile(tx, file.id, reason)
    await deleteMeetingReplies(tx.db, id)
    await meetings.remove(tx, row, 'removed', {reason})
    await syncPaperMinutesConfirmations(tx, row)
  },
})

/**
 * Parses the meeting number from text such as `3/2570`.
 * @throws Refusal invalid at `paperNumber`: the format is wrong, or the year is not the meeting's
 */
function parseMeetingNumber(paperNumber: string | null, year: number): number {
  const [, number, written] = /^([1-9]\d{0,2}) ?\/ ?(\d{4})$/.exec(arabicDigits(paperNumber ?? '')) ?? []
  if (Number(written) !== year) throw invalidField('paperNumber', 'pastMeeting.problem.number', {year})
  return Number(number)
}

export const meetingOnPaperHandler: SignatureHandler = {
  label: 'pastMeeting.act',
  subject: meetingSubject,
  titleOf: async ({db}, {subjectId}) => (await meetingById(db, subjectId))?.committeeName,
  power: async (typing, {subjectId, unitId}) =>
    buildChairSigningPolicy(typing, [(await meetingById(typing.db, subjectId))?.committeeId ?? ''], unitId),
  async mayKeep(db, ability, {subjectId}) {
    const row = await meetingById(db, subjectId)
    return row !== undefined && can(ability, 'edit', meetingSubject, row)
  },
  async correct(tx, {subjectId: id}, {doneOn: heldOn, paperNumber}) {
    const row = await lockPastMeeting(tx, id, null)
    await lockCommitteeRow(tx.db, row.committeeId)
    const problems = atPaperDate(await listMeetingDateProblems(tx, id, {heldOn}))
    const year = meetingYearOf(heldOn)
    const number = parseMeetingNumber(paperNumber, year)
    const other = await findMeetingByNumber(tx.db, row.committeeId, year, number)
    if (other && other.id !== id)
      problems.push(buildFieldError('paperNumber', 'meeting.problem.numberTaken', {number, year}))
    if (problems.length > 0) throw invalid(problems)
    if (heldOn === row.heldOn && number === row.number) return
    await meetings.change(tx, row, {heldOn, number, year})
    for (const resolution of heldOn === row.heldOn ? [] : await listAllMeetingResolutions(tx.db, id)) {
      const {title} = await agendaItems.locked(tx, resolution.itemId, null)
      const days = {before: {day: row.heldOn}, after: {day: heldOn}}
      await resolutions.change(tx, resolution, {resolvedOn: heldOn}, 'copy-corrected', days)
      await indexResolutionTexts(tx.db, heldOn, [resolution.text, title])
    }
    await syncPaperMinutesConfirmations(tx, row)
  },
  async follows(db, {subjectId}, t) {
    const row = await meetingById(db, subjectId)
    const taken = await listAllMeetingResolutions(db, subjectId)
    return row && taken.length > 0
      ? [{label: t('resolutions.resolvedOn'), value: t('meeting.onDay', {day: row.heldOn})}]
      : []
  },
}
