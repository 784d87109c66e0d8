// The docket step for the disciplinary authority's letter that refers a case to the sub-commission (อ.ก.พ.; DP-20,
// DP-21).

import {committeeOfProvince, mattersOf, offerSecret, takeBack} from '#modules/committee'
import {lines} from '#services/approvals'
import {act} from '../acts.ts'
import {awaitsDecision, type Basis, basisOf, isUncharged, needsResolution, opinionOf} from '../branch/basis.ts'
import type {Subcommittee} from '../docket/details.ts'
import {stepSubject} from '../docket/docket.ts'
import {last} from '../docket/standing.ts'
import {powerOver} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {categoryName, facts, longDay, matterAsk, matterOf, thai, withPost} from '../step/paper.ts'
import {type At, type Now, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {goesOnAgenda, subcommitteeKind} from './resolution.ts'

const subcommittees = ['province', 'department', 'ministry'] as const

/** Returns the sub-commission responsible for the accused, or null if the accused's position does not determine it. */
const subcommitteeOf = ({who}: Now) => who && powerOver(who).subcommittee

const committeeAt = ({db, docket}: At) => committeeOfProvince(db, docket.unitId, subcommitteeKind)

const reasons: Record<Basis, string> = {
  inquiry: 'คณะกรรมการสอบสวนได้สอบสวนเสร็จและเสนอรายงานการสอบสวนแล้ว',
  manifest: 'เป็นกรณีความผิดที่ปรากฏชัดแจ้งตามมาตรา 95 ซึ่งดำเนินการได้โดยไม่ต้องสอบสวน',
  nacc: 'คณะกรรมการ ป.ป.ช. มีมติชี้มูลความผิดทางวินัยแล้ว',
  'nacc-unusual-wealth': 'คณะกรรมการ ป.ป.ช. มีมติว่าร่ำรวยผิดปกติ',
  pacc: 'คณะกรรมการ ป.ป.ท. มีมติชี้มูลความผิดทางวินัยแล้ว',
}

async function nameOf(at: At, to: Subcommittee): Promise<string> {
  const own = {province: null, department: at.who?.department, ministry: at.who?.ministry}[to]
  const named = to === 'province' ? (await committeeAt(at))?.name : own && `อ.ก.พ.${own}`
  return named || thai(`verdict.by.${to}`)
}

/**
 * Returns the accusation as the letter states it. If only the complaint's category was entered, the letter refers to
 * the enclosed file instead, unless it was already submitted without that reference.
 */
function accusationText({docket, proposedText}: At, stated: string): string {
  const referring = `ที่ปรากฏตามสำนวนที่ส่งมาด้วย (ลักษณะเรื่อง: ${stated})`
  return stated === categoryName(docket) && (proposedText?.includes(referring) ?? true) ? referring : stated
}

/**
 * The fixed text of the agenda item. It reveals nothing about the case, because it appears in the agenda, the
 * resolution register and the minutes.
 */
const matter = {
  subject: stepSubject,
  kind: 'serious-discipline',
  title: 'การดำเนินการทางวินัย (ลับ)',
  background: 'รายละเอียดอยู่ในสำนวน ซึ่งผู้ร่วมพิจารณาเปิดอ่านได้ตั้งแต่มีหนังสือเชิญประชุมจนเลิกประชุม',
  proposal: `เพื่อพิจารณาตามมาตรา 97 แห่ง${act}`,
}

export const sentToCommittee = stepKind({
  kind: 'sent-to-committee',
  area: 'verdict',
  about: 'accused',
  by: 'edit',
  signed: true,
  when(now) {
    if (now.docket.kind !== 'complaint' || !awaitsDecision(now) || isUncharged(now)) return false
    // The governor may consider the offence serious even if the inquiry committee does not.
    return needsResolution(now) ? 'next' : possible(last(now, 'inquiry-ordered')?.details.serious)
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks: (at) => ({
    to: ask.one(ask.worded('verdict.by', subcommittees), {first: subcommitteeOf(at) ?? ''}),
    matter: matterAsk(at),
    ...(at.fromPaper && {decidedOutside: ask.flag()}),
  }),
  details: (_at, {to, decidedOutside}) => ({to, ...(decidedOutside && {decidedOutside})}),
  async problems(at, draft) {
    const own = subcommitteeOf(at)
    const refused = (key: string, values = {}) => [{field: 'to', message: {key: `verdict.problem.${key}`, values}}]
    if (own && own !== draft.details.to) return refused('notHis', {by: own})
    return goesOnAgenda(draft) && !(await committeeAt(at)) ? refused('noCommittee') : []
  },
  async paper(at, {details, words: wording}, input) {
    const {who} = at
    const name = await nameOf(at, details.to)
    const report = basisOf(at) === 'inquiry' ? last(at, 'inquiry-reported') : undefined
    const opinion = opinionOf(at)
    return {
      form: 'letter',
      title: `ขอให้ ${name} พิจารณาการดำเนินการทางวินัยอย่างร้ายแรง`,
      to: `ประธาน ${name}`,
      enclosed: 'สำนวนการดำเนินการทางวินัย จำนวน 1 ชุด',
      ...stepBody(at, 'sent-to-committee', {
        shipped: `
          ด้วย {ผู้ถูกกล่าวหา} ถูกกล่าวหาว่ากระทำผิดวินัยอย่างร้ายแรง ในเรื่อง {เรื่องที่กล่าวหา} และ{เหตุที่เสนอ}
          {ผลการสอบสวน}
          จังหวัดพิจารณาแล้วมีความเห็น ดังนี้
          {ความเห็น}
          จึงเรียนมาเพื่อโปรดนำเสนอ {คณะอนุกรรมการ} พิจารณาตามมาตรา 97 แห่ง${act} ต่อไป`,
        required: {
          ผู้ถูกกล่าวหา: who ? withPost(who) : '',
          เรื่องที่กล่าวหา: accusationText(at, input.matter ?? matterOf(at)),
          ผลการสอบสวน:
            report && opinion
              ? [
                  facts({
                    รายงานการสอบสวนลงวันที่: longDay(report.onDay),
                    ความเห็นของคณะกรรมการ: thai(`verdict.guilt.${opinion.guilt}`),
                    ฐานความผิด: opinion.section,
                    โทษที่เสนอ: opinion.penalty,
                  }),
                ]
              : [],
          ความเห็น: lines(wording),
          คณะอนุกรรมการ: name,
        },
        optional: {เหตุที่เสนอ: reasons[basisOf(at)]},
      }),
    }
  },
  async done(tx, at, {id, details}) {
    const committee = goesOnAgenda({details}) && (await committeeAt(at))
    const [offered] = await mattersOf(tx.db, stepSubject, [id])
    if (committee && !offered) await offerSecret(tx, committee, {...matter, subjectId: id})
  },
  async revert(tx, at, {id}) {
    const [offered] = await mattersOf(tx.db, stepSubject, [id])
    if (offered && !at.isCorrection) await takeBack(tx, offered)
  },
})
