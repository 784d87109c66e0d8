// What became of a finding after its issue, for its own sheet.
import type {Reader} from '#core'
import type {DocumentBlock} from '#services/approvals'
import type {Day} from '#thai'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {editionsIssuedIn} from '../edition/edition.store.ts'
import {amendedBlocks, withdrawnBlocks} from '../edition/edition.text.ts'
import {responsesOf} from '../follow-up/follow-up.store.ts'
import {awaitsAnswer} from '../follow-up/follow-up.ts'
import type {FindingTable} from '../tables.ts'
import {answerBlocks, answeredBy} from './answer.paper.ts'
import {isConfirmed} from './answer.ts'

/** Its amendments, the answer with the reply, and its withdrawal, as a report tells them. */
export async function heardBlocks(db: Reader, finding: FindingTable, today: Day): Promise<DocumentBlock[]> {
  const {id, engagementId, answerDueOn, state} = finding
  const issued = engagementId === null ? [] : await editionsIssuedIn(db, engagementId)
  const editions = issued.filter(({findingId}) => findingId === id)
  const payload = (await answeredBy(db, (await responsesOf(db, id)).filter(isConfirmed))).get(id)
  const responseDueOn = (await engagementById(db, engagementId ?? ''))?.responseDueOn ?? null
  const due = answerDueOn ?? responseDueOn
  const time = {responseDueOn, final: due !== null && !awaitsAnswer(finding, due, today)}
  // nobody is asked to answer a withdrawal
  const answered = state === 'withdrawn' ? payload && {...finding, edition: payload.answer.edition} : finding
  return [
    ...amendedBlocks(editions, id),
    ...(answered ? answerBlocks(answered, payload, time) : []),
    ...withdrawnBlocks(editions),
  ]
}
