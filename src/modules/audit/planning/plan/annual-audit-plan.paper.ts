// The memorandum that submits an edition of the annual plan to the governor, with its reasons, its capacity and the
// high risks that it omits.

import {type Reader, translator} from '#core'
import {idsOf, readJson} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  figure,
  heading,
  nameFreezer,
  ownDuty,
  text,
  whenAmended,
} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {holidayCalendar} from '#services/settings'
import {fiscalYearStart, formatBaht, formatDay} from '#thai'
import {throughDeputy, toGovernor} from '../../approval.ts'
import {cancelDropped} from '../../fieldwork/engagement/step.actions.ts'
import {reopenPlan} from '../../from-paper/decision-withdrawal.actions.ts'
import {memorandum} from '../../memorandum.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {auditorNames, auditUnitNames} from '../auditor/auditor.store.ts'
import {assessmentOf} from '../risk/risk-assessment.store.ts'
import {formatRisk, notWhole} from '../risk/risk-assessment.ts'
import {planEnded, proposePlan} from './annual-audit-plan.actions.ts'
import {editionsOfPlans, planById, plans} from './annual-audit-plan.store.ts'
import {capacityOf, planMatter, planPath} from './annual-audit-plan.ts'
import {type DropRow, dropsOf, nameInPlan, type UnfinishedAudit, unfinishedAudits} from './carry-over.store.ts'
import {itemsOf, type LeftOut, leftOutOf, type PlanItemRow} from './plan-item.store.ts'
import {leaversOf, listsOf, withHeadcount} from './plan-staff.store.ts'
import {basisOfYear} from './planning-basis.store.ts'
import {workingDaysOf} from './working-days.ts'

export const planSheet = memorandum({
  matter: planMatter,
  subject: 'AnnualAuditPlan',
  back: planPath,
  draw: (db, id) => drawPlan(db, id),
  async requireProposer(db, {ability}, id) {
    const {unitId} = await plans.require(db, ability, id, 'propose')
    const [latest] = await editionsOfPlans(db, [id])
    return {unitId, isDraft: latest?.state === 'draft'}
  },
})

export const planApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'audit.plan.one',
  subject: 'AnnualAuditPlan',
  routes: [toGovernor, throughDeputy],
  href: planPath,
  draw: drawPlan,
  printed: planSheet,
  requireAuthor: planSheet.requireAuthor,
  async stake(typing, id) {
    const [latest, ...earlier] = await editionsOfPlans(typing.db, [id])
    // This signature also confirms an earlier approval, for which neither a signer's name nor a scan is stored.
    if (latest?.earlierOn) return ownDuty(typing)
    // Dropping an unfinished audit counts as amending the earlier plan that contained it.
    if (latest && (await dropsOf(typing.db, latest.id)).length > 0) return ownDuty(typing)
    return whenAmended(
      typing,
      {subject: 'AnnualAuditPlan', table: 'annualAuditPlan', id},
      earlier.some(({approvedOn}) => approvedOn !== null),
    )
  },
  async drifted(_, db, {subjectId, names}, on) {
    const plan = await planById(db, subjectId)
    return (plan ? await unfinishedOf(db, plan) : []).flatMap((audit) => {
      const day = audit.outdatedOn ?? (names?.[contraryKey]?.includes(audit.id) ? null : contraryStepOn(audit))
      return day && day <= on ? [{key: 'carryOver.overtaken', values: {what: nameInPlan(audit), day}}] : []
    })
  },
  propose: proposePlan,
  async ended(tx, id, ended) {
    await planEnded(tx, id, ended)
    const [latest] = await editionsOfPlans(tx.db, [id])
    if (latest?.state === 'approved') await cancelDropped(tx, latest)
  },
  reopen: reopenPlan,
}

/** Official documents are always in Thai, whatever the user's language. */
const t = translator('th')

/**
 * The key stored with an approval request whose memorandum mentions unscored areas. A memorandum submitted without that
 * row is regenerated without it.
 */
const gapKey = 'unscored'

/**
 * The key stored with an approval request whose memorandum does not claim to be based on a risk assessment. A
 * memorandum submitted with that claim is regenerated with it.
 */
const unassessedKey = 'unassessed'

/**
 * The key under which an approval request stores the unfinished audits that the plan leaves undecided. The list is
 * frozen, so that finishing one of them does not block the signature.
 */
const undecidedKey = 'undecided'
const maxUndecided = 30

/**
 * The key under which an approval request stores the audits whose progress already contradicted the plan at submission
 * (see `findContradictingStepDate`).
 */
const contraryKey = 'contrary'

/**
 * Returns the date on which a dropped audit was started or a carried-over audit was cancelled. Either contradicts the
 * plan, although the submitter may intend it.
 */
const contraryStepOn = ({drop, carried, engagement}: UnfinishedAudit) =>
  drop ? engagement?.startedOn : carried && engagement?.cancelledOn

const unfinishedOf = (db: Reader, {unitId, fiscalYear}: AnnualAuditPlanTable) =>
  unfinishedAudits(db, unitId, fiscalYear, fiscalYearStart(fiscalYear))

function undecidedText(unfinished: UnfinishedAudit[]): string {
  const all = unfinished.flatMap((audit) => (audit.isDecided ? [] : `${nameInPlan(audit)} (${audit.agencyName})`))
  const list = `${all.length > maxUndecided ? 'เช่น' : 'ได้แก่'} ${all.slice(0, maxUndecided).join(', ')}`
  return all.length === 0 ? '' : `ณ วันที่เสนอแผน มีงานที่ยังไม่ได้รายงานผล ${all.length} เรื่อง ${list}`
}

const monthWord = (month: number): string => t(`audit.month.${month}`)

const shipped = `
  {หน่วยตรวจสอบ}ได้จัดทำแผนการตรวจสอบประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} {ฉบับแก้ไข} {ที่มาของแผน} มีสาระสำคัญดังนี้
  {รายละเอียดของแผน}
  {งานค้างของปีก่อน}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ และให้แจ้งแผนแก่หน่วยรับตรวจต่อไป`

/** Builds the approval request for the plan's latest edition, which is the edition being drafted or decided. */
async function drawPlan(
  db: Reader,
  planId: string,
  frozen?: ApprovalRequest['names'],
  isCopy = false,
): Promise<ApprovalRequest | null> {
  const plan = await planById(db, planId)
  const [edition] = await editionsOfPlans(db, [planId])
  if (!edition || !plan) return null
  const {say, usedNames} = nameFreezer(frozen)
  const unitName = say(plan.unitId, (await auditUnitNames(db, [plan.unitId])).get(plan.unitId) ?? '')
  const items = (await itemsOf(db, edition.id)).map((item) => ({
    ...item,
    agencyName: say(item.agencyId, item.agencyName),
  }))
  const year = plan.fiscalYear
  const more = edition.number > 1 ? ` ฉบับแก้ไขครั้งที่ ${edition.number - 1}` : ''
  const isUnassessed = frozen ? unassessedKey in frozen : !(await assessmentOf(db, plan.unitId, year))?.completedOn
  const source = isUnassessed ? say(unassessedKey, '') : 'จากการประเมินความเสี่ยงของหน่วยรับตรวจ'
  const unfinished = frozen ? [] : await unfinishedOf(db, plan)
  say(contraryKey, idsOf(unfinished.filter(contraryStepOn)).join())
  const undecided = say(undecidedKey, isCopy || edition.earlierOn ? '' : undecidedText(unfinished))
  return {
    unitId: plan.unitId,
    unitName,
    title: `${edition.earlierOn ? 'ขอบันทึกการอนุมัติ' : 'ขออนุมัติ'}แผนการตรวจสอบประจำปีงบประมาณ พ.ศ. ${year}${more}`,
    amount: items.reduce((sum, {budget}) => sum + budget, edition.reserveBudget),
    ...shippedBody({
      kind: planMatter,
      unitId: plan.unitId,
      shipped,
      required: {
        ปีงบประมาณ: String(year),
        ฉบับแก้ไข: more.trim(),
        รายละเอียดของแผน: await blocksOf(db, plan, await withHeadcount(db, plan, edition), items, {
          say,
          isCopy,
          tellsGap: !frozen || gapKey in frozen,
        }),
        งานค้างของปีก่อน: undecided ? [heading('งานของปีก่อนที่ยังไม่ได้ยกมาหรือยกเลิก'), text(undecided)] : [],
      },
      optional: {หน่วยตรวจสอบ: unitName, ที่มาของแผน: source},
    }),
    names: usedNames,
  }
}

async function blocksOf(
  db: Reader,
  plan: AnnualAuditPlanTable,
  edition: PlanEditionTable,
  items: PlanItemRow[],
  {say, isCopy, tellsGap}: {say: ReturnType<typeof nameFreezer>['say']; isCopy: boolean; tellsGap: boolean},
): Promise<DocumentBlock[]> {
  const {unitId, fiscalYear: year} = plan
  const assessment = await assessmentOf(db, unitId, year)
  const gap = tellsGap && notWhole(assessment, t)
  const basis = await basisOfYear(db, unitId, year)
  const {days} = workingDaysOf(year, await holidayCalendar(db))
  const capacity = capacityOf(edition, items, days)
  const people = [...new Set(items.flatMap(({auditors}) => readJson(auditors)))]
  const called = people.length > 0 ? await auditorNames(db, people) : new Map<string, string>()
  const leavers = isCopy || edition.earlierOn ? [] : await leaversOf(db, plan, items.map(listsOf))
  for (const {id, name, lastDay} of leavers.filter((each) => each.items.length > 0))
    called.set(id, lastDay < fiscalYearStart(year) ? `ผู้มาดำรงตำแหน่งแทน${name}` : `${name} หรือผู้มาดำรงตำแหน่งแทน`)
  const names = new Map(people.map((id) => [id, say(id, called.get(id) ?? '')]))
  const left = await leftOutOf(db, edition.id, {unitId, year, highFrom: basis.highFrom})
  const dropped = await dropsOf(db, edition.id)
  return [
    ...(edition.changeReason ? [heading('เหตุผลที่แก้ไขแผน'), text(edition.changeReason)] : []),
    ...(edition.foundation ? [heading('หลักการและเหตุผล'), text(edition.foundation)] : []),
    heading('ฐานของแผน'),
    {
      kind: 'facts',
      rows: [
        ...earlierRow(edition),
        {
          label: 'ประเมินความเสี่ยงเมื่อ',
          value: assessment?.completedOn ? formatDay(assessment.completedOn, 'th', 'long') : 'ยังไม่ได้สรุปผล',
        },
        ...(gap ? [{label: 'การประเมินยังไม่ครบ', value: say(gapKey, gap)}] : []),
        {label: 'แผนระยะยาวที่อ้างอิง', value: edition.longTermPlanId ? 'มี' : 'ไม่มี'},
        {label: 'ผู้ตรวจสอบภายใน', value: `${edition.auditors} คน`},
        {label: 'คนวันที่มี', value: `${capacity.available}`},
        {label: 'คนวันตามรายการ', value: `${capacity.asked}`},
        {label: 'คนวันสำรองสำหรับคำสั่งพิเศษ', value: `${capacity.reserve}`},
        {label: 'คงเหลือ', value: `${capacity.left}`},
      ],
    },
    heading('รายการตรวจสอบ'),
    itemTable(items),
    ...detailsOf(items, names),
    ...dropBlocks(dropped.map((each) => ({...each, agencyName: say(each.agencyId, each.agencyName)}))),
    ...leftOutBlocks(left.map((each) => ({...each, agencyName: say(each.agencyId, each.agencyName)}))),
  ]
}

const earlierRow = ({earlierOn, earlierBy, earlierLetter}: PlanEditionTable) =>
  earlierOn && earlierBy
    ? [
        {
          label: 'ได้รับอนุมัติแล้วเมื่อ',
          value: `${formatDay(earlierOn, 'th', 'long')} โดย${t(`audit.approver.${earlierBy}`)} หนังสือที่ ${earlierLetter ?? ''}`,
        },
      ]
    : []

const itemTable = (items: PlanItemRow[]): DocumentBlock => ({
  kind: 'table',
  head: [
    figure('ที่'),
    cell('เรื่อง'),
    cell('หน่วยรับตรวจ'),
    cell('ประเภท'),
    cell('เดือน'),
    figure('ครั้ง'),
    figure('คนวัน'),
    figure('งบประมาณ (บาท)'),
  ],
  rows: [
    ...items.map((item, at) => [
      figure(String(at + 1)),
      cell(item.carriedFromYear ? `${item.what} (${t('carryOver.from', {year: item.carriedFromYear})})` : item.what),
      cell(item.agencyName),
      cell(t(`audit.kind.${item.kind}`)),
      cell(readJson(item.months).map(monthWord).join(' ')),
      figure(String(item.times)),
      figure(String(item.personDays)),
      figure(formatBaht(item.budget)),
    ]),
    [
      figure(''),
      cell('รวม'),
      cell(''),
      cell(''),
      cell(''),
      figure(''),
      figure(String(items.reduce((sum, {personDays}) => sum + personDays, 0))),
      figure(formatBaht(items.reduce((sum, {budget}) => sum + budget, 0))),
    ],
  ],
})

function detailsOf(items: PlanItemRow[], names: ReadonlyMap<string, string>): DocumentBlock[] {
  const itemBlocks = (item: PlanItemRow, at: number) => {
    const people = readJson(item.auditors)
      .map((id) => names.get(id) ?? '')
      .filter(Boolean)
    const order = item.orderedBy
      ? ` ตามคำสั่งของ${item.orderedBy} หนังสือที่ ${item.orderLetter ?? ''}${item.orderedOn ? ` ลงวันที่ ${formatDay(item.orderedOn, 'th', 'long')}` : ''}`
      : ''
    const why = item.why ? ` ${item.carriedFromYear ? t('carryOver.why') : 'เหตุผล'}: ${item.why}` : ''
    return `${at + 1}. ${item.what} วัตถุประสงค์: ${item.objective}${why}${order} ผู้รับผิดชอบ: ${people.join(', ')}`
  }
  return [heading('วัตถุประสงค์และผู้รับผิดชอบ'), ...items.map((item, at) => text(itemBlocks(item, at)))]
}

function leftOutBlocks(left: LeftOut[]): DocumentBlock[] {
  if (left.length === 0) return []
  return [
    heading('เรื่องที่มีความเสี่ยงสูงแต่ไม่อยู่ในแผน'),
    {
      kind: 'table',
      head: [cell('เรื่อง'), cell('หน่วยรับตรวจ'), figure('ความเสี่ยง'), cell('เหตุผล')],
      rows: left.map((each) => [
        cell(each.name),
        cell(each.agencyName),
        figure(each.risk === null ? '' : formatRisk(each.risk)),
        cell(each.reason ?? 'ไม่ได้ระบุเหตุผล'),
      ]),
    },
  ]
}

function dropBlocks(dropped: DropRow[]): DocumentBlock[] {
  const head = ['เรื่อง', 'หน่วยรับตรวจ', 'ปี', 'เหตุผล'].map(cell)
  const rows = dropped.map(({what, agencyName, fromYear, reason}) =>
    [what, agencyName, `${fromYear}`, reason].map(cell),
  )
  return rows.length === 0 ? [] : [heading('งานค้างจากปีงบประมาณก่อนที่ขออนุมัติยกเลิก'), {kind: 'table', head, rows}]
}
