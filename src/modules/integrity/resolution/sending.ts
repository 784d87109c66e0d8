// The docket step for the disciplinary authority's letter that refers a case to the sub-commission (อ.ก.พ.; DP-20,
// DP-21).

import {
  findProvinceCommitteeByKind,
  listOfferedMatters,
  proposeSecretAgendaItem,
  withdrawOfferedMatter,
} from '#modules/committee'
import {linesToBlocks} from '#services/approvals'
import {civilServiceAct} from '../acts.ts'
import {
  awaitsGovernorDecision,
  determineProceedingsBasis,
  findInquiryOpinion,
  isClearedWithoutCharge,
  needsSubcommissionResolution,
  type ProceedingsBasis,
} from '../branch/basis.ts'
import type {Subcommittee} from '../docket/details.ts'
import {docketStepSubject} from '../docket/docket.ts'
import {findLastStep} from '../docket/state.ts'
import {findDisciplinaryAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {
  buildAccusationQuestion,
  buildStepLabelledValuesBlock,
  describeAccusation,
  formatComplaintCategoryInThai,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {type DocketSnapshot, type DocketStepContext, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {needsProvincialAgendaItem, subcommitteeKind} from './resolution.ts'

const subcommittees = ['province', 'department', 'ministry'] as const

/** Returns the sub-commission responsible for the accused, or null if the accused's position does not determine it. */
const findResponsibleSubcommittee = ({who}: DocketSnapshot) => who && findDisciplinaryAuthority(who).subcommittee

const findProvincialSubcommittee = ({db, docket}: DocketStepContext) =>
  findProvinceCommitteeByKind(db, docket.unitId, subcommitteeKind)

const reasons: Record<ProceedingsBasis, string> = {
  inquiry: 'คณะกรรมการสอบสวนได้สอบสวนเสร็จและเสนอรายงานการสอบสวนแล้ว',
  manifest: 'เป็นกรณีความผิดที่ปรากฏชัดแจ้งตามมาตรา 95 ซึ่งดำเนินการได้โดยไม่ต้องสอบสวน',
  nacc: 'คณะกรรมการ ป.ป.ช. มีมติชี้มูลความผิดทางวินัยแล้ว',
  'nacc-unusual-wealth': 'คณะกรรมการ ป.ป.ช. มีมติว่าร่ำรวยผิดปกติ',
  pacc: 'คณะกรรมการ ป.ป.ท. มีมติชี้มูลความผิดทางวินัยแล้ว',
}

async function loadSubcommitteeName(at: DocketStepContext, to: Subcommittee): Promise<string> {
  const own = {province: null, department: at.who?.department, ministry: at.who?.ministry}[to]
  const named = to === 'province' ? (await findProvincialSubcommittee(at))?.name : own && `อ.ก.พ.${own}`
  return named || thai(`verdict.by.${to}`)
}

/**
 * Returns the accusation as the referral letter states it. If the officer entered only the complaint's category, the
 * letter points to the enclosed case file for details.
 */
const accusationText = ({docket}: DocketStepContext, stated: string): string =>
  stated === formatComplaintCategoryInThai(docket) ? `ที่ปรากฏตามสำนวนที่ส่งมาด้วย (ลักษณะเรื่อง: ${stated})` : stated

/**
 * The fixed text of the agenda item. It reveals nothing about the case, because it appears in the agenda, the
 * resolution register and the minutes.
 */
const genericAgendaItem = {
  subject: docketStepSubject,
  kind: 'serious-discipline',
  title: 'การดำเนินการทางวินัย (ลับ)',
  background: 'รายละเอียดอยู่ในสำนวน ซึ่งผู้ร่วมพิจารณาเปิดอ่านได้ตั้งแต่มีหนังสือเชิญประชุมจนเลิกประชุม',
  proposal: `เพื่อพิจารณาตามมาตรา 97 แห่ง${civilServiceAct}`,
}

export const sentToCommitteeStep = defineStepKind({
  kind: 'sent-to-committee',
  area: 'verdict',
  about: 'accused',
  by: 'edit',
  signed: true,
  when(now) {
    if (now.docket.kind !== 'complaint' || !awaitsGovernorDecision(now) || isClearedWithoutCharge(now)) return false
    // This step is expected next if the case needs the sub-commission's resolution. Otherwise it stays optional after
    // an inquiry into a serious offence, because the governor may consider the offence serious even if the inquiry
    // committee does not.
    return needsSubcommissionResolution(now)
      ? 'next'
      : markStepAsOptionalIf(findLastStep(now, 'inquiry-ordered')?.details.serious)
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks: (at) => ({
    to: ask.singleChoice(
      ask.translatedChoices(
        'verdict.by',
        subcommittees.filter((each) => each === (findResponsibleSubcommittee(at) ?? each)),
      ),
      {
        first: findResponsibleSubcommittee(at) ?? '',
      },
    ),
    matter: buildAccusationQuestion(at),
    ...(at.fromPaper && {decidedOutside: ask.checkboxQuestion()}),
  }),
  details: (_at, {to, decidedOutside}) => ({to, ...(decidedOutside && {decidedOutside})}),
  async problems(at, draft) {
    const own = findResponsibleSubcommittee(at)
    const refused = (key: string, values = {}) => [{field: 'to', message: {key: `verdict.problem.${key}`, values}}]
    if (own && own !== draft.details.to) return refused('notHis', {by: own})
    return needsProvincialAgendaItem(draft) && !(await findProvincialSubcommittee(at)) ? refused('noCommittee') : []
  },
  async paper(at, {details, words: wording}, input) {
    const {who} = at
    const name = await loadSubcommitteeName(at, details.to)
    const report = determineProceedingsBasis(at) === 'inquiry' ? findLastStep(at, 'inquiry-reported') : undefined
    const opinion = findInquiryOpinion(at)
    return {
      form: 'letter',
      title: `ขอให้ ${name} พิจารณาการดำเนินการทางวินัยอย่างร้ายแรง`,
      to: `ประธาน ${name}`,
      enclosed: 'สำนวนการดำเนินการทางวินัย จำนวน 1 ชุด',
      ...buildStepDocumentBody(at, 'sent-to-committee', {
        shipped: `
          ด้วย {ผู้ถูกกล่าวหา} ถูกกล่าวหาว่ากระทำผิดวินัยอย่างร้ายแรง ในเรื่อง {เรื่องที่กล่าวหา} และ{เหตุที่เสนอ}
          {ผลการสอบสวน}
          จังหวัดพิจารณาแล้วมีความเห็น ดังนี้
          {ความเห็น}
          จึงเรียนมาเพื่อโปรดนำเสนอ {คณะอนุกรรมการ} พิจารณาตามมาตรา 97 แห่ง${civilServiceAct} ต่อไป`,
        required: {
          ผู้ถูกกล่าวหา: who ? formatNamePositionAndAgency(who) : '',
          เรื่องที่กล่าวหา: accusationText(at, input.matter ?? describeAccusation(at)),
          ผลการสอบสวน:
            report && opinion
              ? [
                  buildStepLabelledValuesBlock({
                    รายงานการสอบสวนลงวันที่: formatDocketDocumentDate(report.onDay),
                    ความเห็นของคณะกรรมการ: thai(`verdict.guilt.${opinion.guilt}`),
                    ฐานความผิด: opinion.section,
                    โทษที่เสนอ: opinion.penalty,
                  }),
                ]
              : [],
          ความเห็น: linesToBlocks(wording),
          คณะอนุกรรมการ: name,
        },
        optional: {เหตุที่เสนอ: reasons[determineProceedingsBasis(at)]},
      }),
    }
  },
  async done(tx, at, {id, details}) {
    const committee = needsProvincialAgendaItem({details}) && (await findProvincialSubcommittee(at))
    const [offered] = await listOfferedMatters(tx.db, docketStepSubject, [id])
    if (committee && !offered) await proposeSecretAgendaItem(tx, committee, {...genericAgendaItem, subjectId: id})
  },
  async revert(tx, at, {id}) {
    const [offered] = await listOfferedMatters(tx.db, docketStepSubject, [id])
    if (offered && !at.isCorrection) await withdrawOfferedMatter(tx, offered)
  },
})
