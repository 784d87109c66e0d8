// What the agency said to a finding and what the auditors replied, as the governor reads it. Always in Thai.
import {type Reader, translator} from '#core'
import {type DocumentBlock, heading, labelled, text} from '#services/approvals'
import {filesOfRecords} from '#services/files'
import {type Day, typedBlocks} from '#thai'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {editionsIssuedIn} from '../edition/edition.store.ts'
import {amendedBlocks, withdrawnBlocks} from '../edition/edition.text.ts'
import {longDay} from '../finding.paper.ts'
import {responsesOf} from '../follow-up/follow-up.store.ts'
import {awaitsAnswer} from '../follow-up/follow-up.ts'
import type {FindingResponseTable, FindingTable} from '../tables.ts'
import {answerFiles, editionOf, isConfirmed} from './answer.ts'

const t = translator('th')

/** The latest answer to a finding, and the names of the files that came with it or with one before. */
type Answered = {answer: FindingResponseTable; files: string[]}

/** By finding, of these confirmed answers. */
export async function answeredBy(db: Reader, answers: FindingResponseTable[]): Promise<Map<string, Answered>> {
  const ids = answers.map(({id}) => id)
  const sent = Map.groupBy(await filesOfRecords(db, answerFiles, ids), ({subjectId}) => subjectId)
  const found = new Map<string, Answered>()
  for (const answer of answers) {
    const files = [...(found.get(answer.findingId)?.files ?? []), ...(sent.get(answer.id) ?? []).map(({name}) => name)]
    found.set(answer.findingId, {answer, files})
  }
  return found
}

/** `final`: the agency's time is over. */
type Time = {responseDueOn: string | null; final: boolean}

const answersIt = (finding: FindingTable, {answer}: Answered): boolean => editionOf(answer) === editionOf(finding)

const silent = (final: boolean) => (final ? 'ไม่ได้ชี้แจง' : 'ยังไม่ได้ชี้แจง')

/** What stands under an issued finding. Silence about an amended finding leaves the earlier answer standing. */
export function answerBlocks(finding: FindingTable, payload: Answered | undefined, time: Time): DocumentBlock[] {
  if (finding.issuedOn === null) return []
  const name = `คำชี้แจงของหน่วยรับตรวจ${finding.engagementId === null ? '' : `ต่อข้อตรวจพบที่ ${finding.number}`}`
  if (payload && answersIt(finding, payload))
    return [heading(`${name}: ${stanceOf(payload)}`), ...responseBlocks(finding, payload)]
  const due = finding.answerDueOn ?? time.responseDueOn
  const which = editionOf(finding) > 1 ? `ข้อตรวจพบฉบับที่ ${editionOf(finding)} ` : ''
  const silence = text(
    `หน่วยรับตรวจ${silent(time.final)}${which}${due === null ? '' : `ซึ่งกำหนดให้ชี้แจงภายในวันที่ ${longDay(due)}`}`,
  )
  if (!payload) return [heading(`${name}: ${silent(time.final)}`), silence]
  return [
    heading(`${name}: ${stanceOf(payload)} (ต่อฉบับที่ ${editionOf(payload.answer)})`),
    silence,
    ...responseBlocks(finding, payload),
  ]
}

const stanceOf = ({answer}: Answered) => t(`auditee.stance.${answer.stance}`)

function responseBlocks({number, engagementId}: FindingTable, {answer, files}: Answered): DocumentBlock[] {
  const {owner, actionDueOn, reply} = answer
  const which = engagementId === null ? '' : `ข้อที่ ${number}`
  return [
    ...labelled('เหตุผล', answer.reasons),
    ...labelled('สิ่งที่จะดำเนินการ', answer.action),
    ...labelled('ผู้รับผิดชอบ', owner),
    ...labelled('วันแล้วเสร็จที่หน่วยรับตรวจเสนอ', actionDueOn && longDay(actionDueOn)),
    ...labelled('เอกสารประกอบคำชี้แจง', files.join(', ') || null),
    text(`ยืนยันคำชี้แจงโดย ${answer.confirmedByName} เมื่อวันที่ ${longDay(answer.confirmedOn)}`),
    ...(reply === null ? [] : [heading(`ความเห็นของผู้ตรวจสอบต่อคำชี้แจง${which}`), ...typedBlocks(reply)]),
  ]
}

/** For the head of a report: which findings the agency objects to, accepts, or has not answered. */
export function answerFacts(findings: readonly FindingTable[], payload: ReadonlyMap<string, Answered>, final: boolean) {
  const standOf = (finding: FindingTable): string => {
    const own = payload.get(finding.id)
    // an objection to an earlier edition is not dropped by silence
    if (own && (own.answer.stance !== 'agree' || answersIt(finding, own))) return stanceOf(own)
    return silent(final)
  }
  const issued = findings.filter(({issuedOn}) => issuedOn !== null)
  const groups = Map.groupBy(issued, standOf)
  const order = [...['disagree', 'in-part', 'agree'].map((stance) => t(`auditee.stance.${stance}`)), silent(final)]
  return order.flatMap((stand) => {
    const numbers = groups.get(stand)?.map(({number}) => number) ?? []
    const value = `${numbers.length} ข้อ (ข้อที่ ${numbers.join(', ')})`
    return numbers.length === 0 ? [] : [{label: `หน่วยรับตรวจ${stand}`, value}]
  })
}

// What became of a finding after its issue, for its own sheet.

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
