// Two live pages on the office's ethics work: the code of conduct, and a summary that also serves as the yearly report.
import {codedFact, type RequestFacts} from '#services/approvals'
import {countDeletedInYear} from '#services/disposal'
import type {GeneratedReportBlock, YearlyReportGenerator} from '#services/live-pages'
import {findUnrecordedPeriod} from '#services/settings'
import {fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import {findDutyYear} from '../duty.store.ts'
import {
  ethicsRecordsStartDateSource,
  findEthicsYear,
  listEthicsActivities,
  listEthicsCasesInPeriod,
  listPublishedAdvice,
} from './ethics.store.ts'
import {conductBreachSanctions, ethicsQuestionSubject, ethicsStandardsInForce} from './ethics.ts'
import {buildEthicsPlanTable, buildPlanProgressSection, readEthicsPlanProgress, readSignedEthicsPlan} from './plan.ts'

type EthicsReportRequest = Omit<Parameters<YearlyReportGenerator>[0], 'deps'>

/** Loads the content shared by both ethics pages. Returns null until the year records who is responsible for ethics. */
async function loadSharedContent({db, provinceId, fiscalYear, on, t}: EthicsReportRequest) {
  const duty = await findDutyYear(db, provinceId, 'ethics', fiscalYear)
  const year = duty && (await findEthicsYear(db, duty.id))
  if (!year) return null
  const activities = (await listEthicsActivities(db, year.dutyId)).filter(({heldOn}) => heldOn <= on)
  const head = ['heldOn', 'activity', 'activityKind', 'attended', 'citizens'].map((name) => t(`duty.field.${name}`))
  const rows = activities.map(({heldOn, title, words: text, kind, staff, citizens}) => [
    formatDay(heldOn, 'th', 'short'),
    text ? `${title}: ${text}` : title,
    t(`duty.activityKind.${kind}`),
    ...[staff, citizens].map((count) => count.toLocaleString('en')),
  ])
  const period = {from: fiscalYearStart(fiscalYear), until: fiscalYearEnd(fiscalYear), today: on}
  // Check whether this period is from before the office kept its ethics records in Mukda. Other generated pages leave
  // this check to a shared wrapper. The wrapper is not used here, because it would also hide the sections that do not
  // need those records.
  const unrecorded = await findUnrecordedPeriod(db, ethicsRecordsStartDateSource, period, t)
  const blocks = (withoutActivities: string): GeneratedReportBlock[] => [
    {heading: t('duty.field.responsible'), text: [year.responsible, year.namedBy].filter(Boolean).join(' ตาม')},
    {heading: t('ethics.activities'), ...(rows.length > 0 ? {table: {head, rows}} : {text: withoutActivities})},
  ]
  return {year, activities, unrecorded, blocks}
}

export const buildEthicsCodeLivePage: YearlyReportGenerator = async (context) => {
  const {db, provinceId, fiscalYear, on, t} = context
  const found = await loadSharedContent(context)
  if (!found) return null
  const plan = await readSignedEthicsPlan(db, found.year.dutyId)
  const end = fiscalYearEnd(fiscalYear)
  const {citation, standards} = ethicsStandardsInForce(on < end ? on : end)
  const advice = (await listPublishedAdvice(db, provinceId)).filter(({answeredOn}) => String(answeredOn) <= end)
  return [
    {heading: t('ethics.standards'), text: t('ethics.standardsOf', citation)},
    ...standards.map((standard, at) => ({text: `(${at + 1}) ${standard}`})),
    ...found.blocks(found.unrecorded?.text ?? t('ethics.none')),
    ...(plan ? [{heading: t('ethics.document.plan'), table: buildEthicsPlanTable(plan, t)}] : []),
    {heading: t('advice.many'), text: t('ethics.whereToAsk', {responsible: found.year.responsible})},
    ...advice.map(({forAll}) => ({text: String(forAll)})),
  ]
}

export const buildEthicsReport = async (context: EthicsReportRequest): Promise<GeneratedReportBlock[] | null> =>
  (await loadEthicsReportContent(context))?.blocks ?? null

/** Builds the yearly report, with the facts that it states. */
export async function loadEthicsReportContent(context: EthicsReportRequest) {
  const {db, provinceId, fiscalYear, t} = context
  const found = await loadSharedContent(context)
  if (!found) return null
  const cases = await listEthicsCasesInPeriod(db, provinceId, fiscalYearStart(fiscalYear), fiscalYearEnd(fiscalYear))
  const deleted = await countDeletedInYear(db, ethicsQuestionSubject, provinceId, fiscalYear)
  const questionCount = deleted + cases.asked.length
  const answered = deleted + cases.asked.filter(({answeredOn}) => answeredOn).length
  const {unrecorded} = found
  const none = t(unrecorded?.isWhole ? 'setting.records.missing' : 'ethics.none')
  const advice =
    unrecorded?.isWhole && questionCount === 0 ? none : t('ethics.adviceCount', {asked: questionCount, answered})
  const countCases = (measure: string) => cases.found.filter((each) => each.measure === measure).length
  const rows = conductBreachSanctions.map((measure) => [
    t(`misconduct.measure.${measure}`),
    String(countCases(measure) || none),
  ])
  const {year, activities} = found
  const plan = await readEthicsPlanProgress(db, year.dutyId, await readSignedEthicsPlan(db, year.dutyId))
  const blocks: GeneratedReportBlock[] = [
    ...(unrecorded ? [{text: unrecorded.text}] : []),
    ...found.blocks(none),
    ...buildPlanProgressSection(plan, t),
    {heading: t('advice.many'), text: advice},
    {heading: t('misconduct.many'), table: {head: [t('misconduct.field.measure'), t('ethics.cases')], rows}},
    {heading: t('duty.field.remarks'), text: found.year.remarks ?? t('setting.records.missing')},
  ]
  const facts: RequestFacts = {
    ช่วงที่ไม่มีบันทึก: codedFact(unrecorded?.isWhole, unrecorded?.text ?? ''),
    ผู้รับผิดชอบ: year.responsible,
    คำสั่งมอบหมาย: year.namedBy,
    กิจกรรม: activities.map(({id, title, heldOn, words, kind, staff, citizens}) => ({
      id,
      กิจกรรม: title,
      วันที่จัด: formatDay(heldOn, 'th', 'short'),
      รายละเอียด: words,
      ประเภท: codedFact(kind, t(`duty.activityKind.${kind}`)),
      เจ้าหน้าที่ที่เข้าร่วม: staff.toLocaleString('en'),
      ประชาชนที่เข้าร่วม: citizens.toLocaleString('en'),
    })),
    ผลตามแผน: plan.map(({id, title, plannedOn, heldOn, notHeldReason}) => ({
      id,
      กิจกรรม: title,
      วันที่ตามแผน: formatDay(plannedOn, 'th', 'short'),
      วันที่จัด: heldOn && formatDay(heldOn, 'th', 'long'),
      เหตุที่ไม่ได้จัด: heldOn ? null : notHeldReason,
    })),
    คำถามที่ได้รับ: questionCount,
    คำถามที่ตอบแล้ว: answered,
    การฝ่าฝืนจริยธรรม: conductBreachSanctions.map((measure) => ({
      id: measure,
      มาตรการ: codedFact(measure, t(`misconduct.measure.${measure}`)),
      จำนวน: countCases(measure),
    })),
    ข้อสังเกต: year.remarks,
  }
  return {blocks, facts}
}
