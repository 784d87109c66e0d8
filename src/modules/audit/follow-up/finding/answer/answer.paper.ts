// Builds the report's text on an agency's response to a finding and the auditors' reply, always in Thai.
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

/** The latest response to a finding, with the names of the files attached to it or to earlier responses. */
type Answered = {answer: FindingResponseTable; files: string[]}

/** Groups confirmed responses by finding id, keeping each finding's latest response and all its file names. */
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

/** The deadline for the agency's response. `final` is true once the time to respond has ended. */
type Time = {responseDueOn: string | null; final: boolean}

const answersIt = (finding: FindingTable, {answer}: Answered): boolean => editionOf(answer) === editionOf(finding)

const silent = (final: boolean) => (final ? 'ไม่ได้ชี้แจง' : 'ยังไม่ได้ชี้แจง')

/**
 * Builds the section on the agency's response, printed under an issued finding. If the agency has not responded to an
 * amendment, its earlier response is shown.
 */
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

/** Builds the report's summary rows on which findings the agency disputes, accepts or has not responded to. */
export function answerFacts(findings: readonly FindingTable[], payload: ReadonlyMap<string, Answered>, final: boolean) {
  const standOf = (finding: FindingTable): string => {
    const own = payload.get(finding.id)
    // An objection to an earlier version still counts if the agency does not respond to the amendment.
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


/**
 * Builds the printed history of an issued finding: its amendments, the response with the auditors' reply, and its
 * withdrawal.
 */
export async function heardBlocks(db: Reader, finding: FindingTable, today: Day): Promise<DocumentBlock[]> {
  const {id, engagementId, answerDueOn, state} = finding
  const issued = engagementId === null ? [] : await editionsIssuedIn(db, engagementId)
  const editions = issued.filter(({findingId}) => findingId === id)
  const payload = (await answeredBy(db, (await responsesOf(db, id)).filter(isConfirmed))).get(id)
  const responseDueOn = (await engagementById(db, engagementId ?? ''))?.responseDueOn ?? null
  const due = answerDueOn ?? responseDueOn
  const time = {responseDueOn, final: due !== null && !awaitsAnswer(finding, due, today)}
  // A withdrawal needs no response, so a withdrawn finding is never reported as unanswered.
  const answered = state === 'withdrawn' ? payload && {...finding, edition: payload.answer.edition} : finding
  return [
    ...amendedBlocks(editions, id),
    ...(answered ? answerBlocks(answered, payload, time) : []),
    ...withdrawnBlocks(editions),
  ]
}
