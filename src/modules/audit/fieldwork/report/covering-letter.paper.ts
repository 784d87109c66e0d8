// The letter that sends the agencies the report, with what the governor has ordered.
import type {Deps, Reader} from '#core'
import {decisionsOf, labelled, memo, officeNames, postOf, stepsOf, text} from '#services/approvals'
import {type DocumentTemplate, lastModel} from '#services/documents'
import {longDay} from '../../follow-up/finding/finding.paper.ts'
import {findingsOf} from '../../follow-up/finding/finding.store.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {addresseeOf, partiesOf} from '../engagement/notice.page.ts'
import {distributionsOf, type OrderRow, ordersOf, reportsOf} from './report.store.ts'
import {isDecided, reportPath} from './report.ts'
import {orderBlocks} from './report-document.ts'

/** The entry of the distribution list that gives the letter its number and day: the edition in force went to the agency. */
export async function sendingToAgency(db: Reader, id: string) {
  const engagement = await engagementById(db, id)
  const decisionId = (await reportsOf(db, id)).find(isDecided)?.decisionId
  if (!engagement || !decisionId) return undefined
  // the agency may have been renamed since
  const archived = await lastModel<{sentTo: string}>(db, coveringLetter.name, id)
  // ids ascend with time, so a lower one belongs to an earlier edition; mail enters '-' for want of a number
  return (await distributionsOf(db, id)).find(
    (entry) =>
      entry.paper === 'report' &&
      entry.id > decisionId &&
      entry.letter !== '-' &&
      (entry.recipient === archived?.sentTo || entry.recipient.includes(engagement.agencyName)),
  )
}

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
    const signed = (await stepsOf(db, decision.id)).findLast(({state}) => state === 'done')
    const signature: string[] = JSON.parse(signed?.signature ?? '[]')
    const orders = report.state === 'ordered' ? await ordersOf(db, report.id) : []
    const sending = await sendingToAgency(db, id)
    const work = isConsulting(engagement) ? 'ให้คำปรึกษา' : 'ตรวจสอบ'
    const outcome = orders.length > 0 ? ' และสั่งการให้ดำเนินการ ดังนี้' : ''
    const sheet = memo({
      title: `แจ้งผลการ${work} เรื่อง ${engagement.title}`,
      to: await addressees(deps, db, engagement, orders),
      from: names.office,
      letter: sending?.letter ?? null,
      day: sending?.sentOn ?? deps.clock.today(),
      document: {
        opening: `ตามที่${names.unit}ได้${work}เรื่อง “${engagement.title}” ของ${engagement.agencyName} นั้น`,
        blocks: [
          text(`${signer}ได้รับทราบรายงานตามสิ่งที่ส่งมาด้วยแล้ว เมื่อวันที่ ${longDay(decision.closedOn)}${outcome}`),
          ...(await orderBlocks(db, engagement, orders, await findingsOf(db, id))),
          ...labelled(orders.length > 0 ? 'ข้อสั่งการเพิ่มเติม' : 'ความเห็น', report.governorWords),
        ],
        closing:
          orders.length > 0
            ? `จึงเรียนมาเพื่อทราบและดำเนินการ แล้วรายงานผลพร้อมหลักฐานให้${names.unit}ทราบด้วย`
            : 'จึงเรียนมาเพื่อทราบและดำเนินการในส่วนที่เกี่ยวข้องต่อไป',
      },
    })
    const enclosed = `รายงานผลการ${work}${report.edition > 1 ? ` ฉบับที่ ${report.edition}` : ''} จำนวน 1 ชุด`
    const sentTo = sending?.recipient ?? null
    const date = sending ? sheet.date : null
    const model = {...sheet, date, sentTo, enclosed, signer, signature, back: reportPath(id)}
    return {model, named: await partiesOf(deps, db, engagement)}
  },
  // reports that were sent before there was this letter went with one that the office wrote itself
  unkept: async () => [],
}

/** The head of the audited agency, and of each other one that has an order. */
async function addressees(deps: Deps, db: Reader, engagement: EngagementRow, orders: readonly OrderRow[]) {
  const ids = new Set([engagement, ...orders].map(({agencyId}) => agencyId))
  return (await Promise.all([...ids].map((agencyId) => addresseeOf(deps, db, {agencyId})))).join(', ')
}
