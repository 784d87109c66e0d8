// The letter that sends the agencies the report, with what the governor has ordered.
import type {Deps, Reader} from '#core'
import {decisionsOf, holderName, labelled, memo, officeNames, penHolders, postOf, stepsOf} from '#services/approvals'
import {type DocumentTemplate, lastModel, readSignatureLines, shippedBody} from '#services/documents'
import {type Day, isSameName} from '#thai'
import {longDay} from '../../follow-up/finding/finding.paper.ts'
import {findingsOf} from '../../follow-up/finding/finding.store.ts'
import {engagementRecord, requireEngagementAuthor} from '../engagement/authorship.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {isConsulting, workPhrase} from '../engagement/engagement.ts'
import {addresseeOf, partiesOf} from '../engagement/notice.page.ts'
import {distributionsOf, type OrderRow, ordersOf, reportsOf} from './report.store.ts'
import {isDecided, reportPath} from './report.ts'
import {orderBlocks} from './report-document.ts'

/**
 * Finds the distribution entry for sending the report's current version to the audited agency. That entry gives the
 * covering letter its number and date.
 */
export async function sendingToAgency(db: Reader, id: string) {
  const engagement = await engagementById(db, id)
  const decisionId = (await reportsOf(db, id)).find(isDecided)?.decisionId
  if (!engagement || !decisionId) return undefined
  // Also match the recipient in the archived letter, because the agency may have been renamed since.
  const archived = await lastModel<{sentTo: string}>(db, coveringLetter.name, id)
  // Ids increase with time, so an entry with an id below the decision's belongs to an earlier version. Emails without a
  // letter number are recorded as '-'.
  return (await distributionsOf(db, id)).find(
    (entry) =>
      entry.paper === 'report' &&
      entry.id > decisionId &&
      entry.letter !== '-' &&
      (entry.recipient === archived?.sentTo || entry.recipient.includes(engagement.agencyName)),
  )
}

export const coveringLetterPath = (id: string): string => `${reportPath(id)}/letter`

const shippedWithOrders = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} นั้น
  {ผู้พิจารณารายงาน}ได้รับทราบรายงานตามสิ่งที่ส่งมาด้วยแล้ว เมื่อวันที่ {วันที่พิจารณา} และสั่งการให้ดำเนินการ ดังนี้
  {ผลการพิจารณา}
  จึงเรียนมาเพื่อทราบและดำเนินการ แล้วรายงานผลพร้อมหลักฐานให้{หน่วยตรวจสอบ}ทราบด้วย`

const shippedWithoutOrders = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} นั้น
  {ผู้พิจารณารายงาน}ได้รับทราบรายงานตามสิ่งที่ส่งมาด้วยแล้ว เมื่อวันที่ {วันที่พิจารณา}
  {ผลการพิจารณา}
  จึงเรียนมาเพื่อทราบและดำเนินการในส่วนที่เกี่ยวข้องต่อไป`

export const coveringLetter: DocumentTemplate = {
  name: 'report-letter',
  view: 'audit/report/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    const report = (await reportsOf(db, id)).find(isDecided)
    const decision = (await decisionsOf(db, 'Engagement', id)).find((each) => each.id === report?.decisionId)
    if (!engagement || !report || !decision) return null
    const names = await officeNames(deps, db, engagement.unitId)
    const signer = postOf('governor', names)
    const orders = report.state === 'ordered' ? await ordersOf(db, report.id) : []
    const sending = await sendingToAgency(db, id)
    const work = isConsulting(engagement) ? 'ให้คำปรึกษา' : 'ตรวจสอบ'
    const day = sending?.sentOn ?? deps.clock.today()
    const hasOrders = orders.length > 0
    const {document, wording} = shippedBody({
      kind: hasOrders ? 'report-letter-orders' : 'report-letter',
      unitId: engagement.unitId,
      shipped: hasOrders ? shippedWithOrders : shippedWithoutOrders,
      required: {
        ผลการพิจารณา: [
          ...(await orderBlocks(db, engagement, orders, await findingsOf(db, id))),
          ...labelled(hasOrders ? 'ข้อสั่งการเพิ่มเติม' : 'ความเห็น', report.governorWords),
        ],
      },
      optional: {
        หน่วยตรวจสอบ: names.unit,
        ลักษณะงาน: work,
        งานที่ปฏิบัติ: workPhrase(engagement.title, work),
        เรื่อง: engagement.title,
        หน่วยรับตรวจ: engagement.agencyName,
        ผู้พิจารณารายงาน: signer,
        วันที่พิจารณา: longDay(decision.closedOn),
      },
    })
    const sheet = memo({
      title: `แจ้งผลการ${workPhrase(engagement.title, work)}`,
      to: await addressees(deps, db, engagement, orders),
      from: names.office,
      letter: sending?.letter ?? null,
      day,
      document,
    })
    const enclosed = `รายงานผลการ${work}${report.edition > 1 ? ` ฉบับที่ ${report.edition}` : ''} จำนวน 1 ชุด`
    const sentTo = sending?.recipient ?? null
    const date = sending ? sheet.date : null
    const model = {
      ...sheet,
      date,
      sentTo,
      enclosed,
      signer,
      signerName: await holderName(deps, db, 'governor', engagement.unitId, day),
      signature: await deciderSignature(deps, db, decision.id, day),
      responsibleUnit: names.unit,
      back: reportPath(id),
    }
    return {model, wording, named: await partiesOf(deps, db, engagement)}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'work')
    const isDraft = !(await sendingToAgency(db, id))
    return {record: engagementRecord(engagement), href: coveringLetterPath(id), stage: isDraft ? 'draft' : 'frozen'}
  },
  // Nothing is left to archive: reports sent before this template existed had a letter that the office wrote itself.
  unkept: async () => [],
}

/** Returns the signature lines of whoever decided on the report, or none if that person can no longer sign on the day. */
async function deciderSignature(deps: Deps, db: Reader, decisionId: string, day: Day): Promise<string[]> {
  const step = (await stepsOf(db, decisionId)).findLast(({state}) => state === 'done')
  if (!step) return []
  const holdersOn = (on: Day) => penHolders(deps, db, step, on)
  const decider = (await holdersOn(step.signedOn ?? day)).find(({name}) => isSameName(name, step.signedByName ?? ''))
  const hasLeft = decider && !(await holdersOn(day)).some(({id}) => id === decider.id)
  return hasLeft ? [] : readSignatureLines(step.signature ?? '[]')
}

/**
 * Returns the letter's addressees: the head of the audited agency, and the head of every other agency that receives an
 * order.
 */
async function addressees(deps: Deps, db: Reader, engagement: EngagementRow, orders: readonly OrderRow[]) {
  const ids = new Set([engagement, ...orders].map(({agencyId}) => agencyId))
  return (await Promise.all([...ids].map((agencyId) => addresseeOf(deps, db, {agencyId})))).join(', ')
}
