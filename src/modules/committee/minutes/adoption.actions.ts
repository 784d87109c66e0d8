import type {Deps, Tx} from '#core'
import type {PendingAdoption} from './adoption.store.ts'
import {answerMinutesRemark, buildFullMinutes, confirmMinutes} from './minutes.actions.ts'
import {minutesEntity} from './minutes.store.ts'
import {describeAdoptedCorrections} from './minutes.ts'
import {readMinutesDocument} from './minutes-document.ts'

export async function answerPendingRemarks(
  tx: Tx,
  meetingId: string,
  {remarks}: PendingAdoption,
  answers: readonly {key: string; answer: string | null}[],
): Promise<void> {
  for (const {id, version} of remarks) {
    const answer = answers.find(({key}) => key === id)?.answer
    if (answer) await answerMinutesRemark(tx, meetingId, id, {answer, version})
  }
}

/**
 * Confirms minutes in the transaction that corrected their meeting's record. The text is rebuilt first, because
 * `refreshSentMinutes` runs at the end of the transaction and leaves confirmed minutes alone.
 * @throws Refusal conflict: a remark has no answer, or a vote does not match the attendance
 */
export async function finishAdoption(tx: Tx, deps: Deps, {minutesId, meeting}: PendingAdoption, isCorrected: boolean) {
  const row = await minutesEntity.locked(tx, minutesId, null)
  const rebuilt = await buildFullMinutes(tx, deps, row)
  const {title} = row.document === null ? rebuilt : readMinutesDocument(row.document)
  await minutesEntity.update(tx, row, {document: JSON.stringify({...rebuilt, title})})
  const {version} = await minutesEntity.locked(tx, minutesId, null)
  const corrections = isCorrected ? describeAdoptedCorrections(meeting) : null
  await confirmMinutes(tx, deps, row.meetingId, {meetingId: meeting.id, corrections, version})
}
