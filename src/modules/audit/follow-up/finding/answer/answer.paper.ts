// Builds the report's text on an agency's response to a finding and the auditors' reply, always in Thai.

import {type Reader, translator} from '#core'
import {buildLabelledDocumentBlocks, headingBlock, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {filesOfRecords} from '#services/files'
import {type Day, parseTextIntoBlocks} from '#thai'
import {joinAgencyNames, shortenAgencyName} from '../../../fieldwork/agency/engagement-agency.ts'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {listIssuedFindingEditions} from '../edition/edition.store.ts'
import {findingAmendmentBlocks, withdrawnFindingBlocks} from '../edition/edition.text.ts'
import {formatLongDateOrDash} from '../finding.paper.ts'
import type {FindingRow} from '../finding.store.ts'
import {groupCommonFindings} from '../finding.ts'
import {listFindingResponses} from '../follow-up/follow-up.store.ts'
import {awaitsAgencyResponse} from '../follow-up/follow-up.ts'
import type {FindingResponseTable, FindingTable} from '../tables.ts'
import {findingVersionNumber, isResponseConfirmed, responseFilesSubject} from './answer.ts'

const t = translator('th')

/** States a response as the result of a follow-up. */
export const summariseResponse = (response: Pick<FindingResponseTable, 'stance' | 'reasons' | 'action'>): string =>
  [
    t(`auditee.stance.${response.stance}`),
    response.reasons && `เหตุผล: ${response.reasons}`,
    response.action && `สิ่งที่จะดำเนินการ: ${response.action}`,
  ]
    .filter(Boolean)
    .join('\n')

/** The latest response to a finding, with the names of the files attached to it or to earlier responses. */
type ResponseWithFiles = {answer: FindingResponseTable; files: string[]}

/** Groups confirmed responses by finding id, keeping each finding's latest response and all its file names. */
export async function loadLatestResponsesByFinding(
  db: Reader,
  answers: FindingResponseTable[],
): Promise<Map<string, ResponseWithFiles>> {
  const ids = answers.map(({id}) => id)
  const sent = Map.groupBy(await filesOfRecords(db, responseFilesSubject, ids), ({subjectId}) => subjectId)
  const found = new Map<string, ResponseWithFiles>()
  for (const answer of answers) {
    const files = [...(found.get(answer.findingId)?.files ?? []), ...(sent.get(answer.id) ?? []).map(({name}) => name)]
    found.set(answer.findingId, {answer, files})
  }
  return found
}

/** The deadline for the agency's response. `final` is true once the time to respond has ended. */
type ResponseDeadline = {responseDueOn: string | null; final: boolean}

const respondsToCurrentVersion = (finding: FindingTable, {answer}: ResponseWithFiles): boolean =>
  findingVersionNumber(answer) === findingVersionNumber(finding)

const noResponseLabel = (final: boolean) => (final ? 'ไม่ได้ชี้แจง' : 'ยังไม่ได้ชี้แจง')

/**
 * Builds the section on the agency's response, printed under an issued finding. If the agency has not responded to an
 * amendment, its earlier response is shown.
 */
export function agencyResponseBlocks(
  finding: FindingTable,
  payload: ResponseWithFiles | undefined,
  time: ResponseDeadline,
): DocumentBlock[] {
  if (finding.issuedOn === null) return []
  const name = `คำชี้แจงของหน่วยรับตรวจ${finding.engagementId === null ? '' : `ต่อข้อตรวจพบที่ ${finding.number}`}`
  if (payload && respondsToCurrentVersion(finding, payload))
    return [headingBlock(`${name}: ${stanceLabel(payload)}`), ...responseBlocks(finding, payload)]
  const due = finding.answerDueOn ?? time.responseDueOn
  const which = findingVersionNumber(finding) > 1 ? `ข้อตรวจพบฉบับที่ ${findingVersionNumber(finding)} ` : ''
  const silence = textBlock(
    `หน่วยรับตรวจ${noResponseLabel(time.final)}${which}${due === null ? '' : `ซึ่งกำหนดให้ชี้แจงภายในวันที่ ${formatLongDateOrDash(due)}`}`,
  )
  if (!payload) return [headingBlock(`${name}: ${noResponseLabel(time.final)}`), silence]
  return [
    headingBlock(`${name}: ${stanceLabel(payload)} (ต่อฉบับที่ ${findingVersionNumber(payload.answer)})`),
    silence,
    ...responseBlocks(finding, payload),
  ]
}

const stanceLabel = ({answer}: ResponseWithFiles) => t(`auditee.stance.${answer.stance}`)

function responseBlocks({number, engagementId}: FindingTable, {answer, files}: ResponseWithFiles): DocumentBlock[] {
  const {owner, actionDueOn, reply} = answer
  const which = engagementId === null ? '' : `ข้อที่ ${number}`
  return [
    ...buildLabelledDocumentBlocks('เหตุผล', answer.reasons),
    ...buildLabelledDocumentBlocks('สิ่งที่จะดำเนินการ', answer.action),
    ...buildLabelledDocumentBlocks('ผู้รับผิดชอบ', owner),
    ...buildLabelledDocumentBlocks('วันแล้วเสร็จที่หน่วยรับตรวจเสนอ', actionDueOn && formatLongDateOrDash(actionDueOn)),
    ...buildLabelledDocumentBlocks('เอกสารประกอบคำชี้แจง', files.join(', ') || null),
    textBlock(`ยืนยันคำชี้แจงโดย ${answer.confirmedByName} เมื่อวันที่ ${formatLongDateOrDash(answer.confirmedOn)}`),
    ...(reply === null ? [] : [headingBlock(`ความเห็นของผู้ตรวจสอบต่อคำชี้แจง${which}`), ...parseTextIntoBlocks(reply)]),
  ]
}

/** Builds the report's summary rows on which findings the agency disputes, accepts or has not responded to. */
export function responseSummaryRows(
  findings: readonly FindingRow[],
  payload: ReadonlyMap<string, ResponseWithFiles>,
  final: boolean,
) {
  const standOf = (finding: FindingTable): string => {
    const own = payload.get(finding.id)
    // A finding may have been amended after the agency responded. An earlier disagreement still counts in that case. An
    // earlier agreement does not, so the finding is reported as unanswered.
    if (own && (own.answer.stance !== 'agree' || respondsToCurrentVersion(finding, own))) return stanceLabel(own)
    return noResponseLabel(final)
  }
  const issued = findings.filter(({issuedOn}) => issuedOn !== null)
  const groups = Map.groupBy(issued, standOf)
  const order = [
    ...['disagree', 'in-part', 'agree'].map((stance) => t(`auditee.stance.${stance}`)),
    noResponseLabel(final),
  ]
  return order.flatMap((stand) => {
    const numbers = groupCommonFindings(groups.get(stand) ?? []).map((group) => {
      const [{number, commonId}] = group
      return commonId || issued.some((it) => it.commonId)
        ? `${number} ของ${joinAgencyNames(group.map((it) => ({agencyName: shortenAgencyName(it.agencyName)})))}`
        : number
    })
    const value = `${numbers.length} ข้อ (ข้อที่ ${numbers.join(', ')})`
    return numbers.length === 0 ? [] : [{label: `หน่วยรับตรวจ${stand}`, value}]
  })
}

/**
 * Builds the printed history of an issued finding: its amendments, the response with the auditors' reply, and its
 * withdrawal.
 */
export async function loadFindingHistoryBlocks(
  db: Reader,
  finding: FindingTable,
  today: Day,
): Promise<DocumentBlock[]> {
  const {id, engagementId, answerDueOn, state} = finding
  const issued = engagementId === null ? [] : await listIssuedFindingEditions(db, engagementId)
  const editions = issued.filter(({findingId}) => findingId === id)
  const payload = (
    await loadLatestResponsesByFinding(db, (await listFindingResponses(db, id)).filter(isResponseConfirmed))
  ).get(id)
  const responseDueOn = (await engagementById(db, engagementId ?? ''))?.responseDueOn ?? null
  const due = answerDueOn ?? responseDueOn
  const time = {responseDueOn, final: due !== null && !awaitsAgencyResponse(finding, due, today)}
  // A withdrawal needs no response, so a withdrawn finding is never reported as unanswered.
  const answered = state === 'withdrawn' ? payload && {...finding, edition: payload.answer.edition} : finding
  return [
    ...findingAmendmentBlocks(editions, id),
    ...(answered ? agencyResponseBlocks(answered, payload, time) : []),
    ...withdrawnFindingBlocks(editions),
  ]
}
