// What the office tells of its work on ethics: two live pages, and the second as the yearly report.
import {deletedOfYear} from '#services/disposal'
import type {DocumentTemplate} from '#services/documents'
import type {Block, LivePage} from '#services/live-pages'
import {fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import {dutyById, dutyOfYear} from '../duty.store.ts'
import {dutyPath} from '../duty.ts'
import {drawLive, sheetOf} from '../evidence/live.ts'
import {activitiesOf, adviceForAll, casesBetween, ethicsYearOf} from './ethics.store.ts'
import {measures, questionSubject, standardsOn} from './ethics.ts'

type EthicsReportRequest = Parameters<LivePage>[0]

/** Null until the year names who is responsible. */
async function yearOf({db, provinceId, fiscalYear, on, t}: EthicsReportRequest) {
  const duty = await dutyOfYear(db, provinceId, 'ethics', fiscalYear)
  const year = duty && (await ethicsYearOf(db, duty.id))
  if (!year) return null
  const held = (await activitiesOf(db, year.dutyId)).filter(({heldOn}) => heldOn <= on)
  const head = ['heldOn', 'activity', 'activityKind', 'attended', 'citizens'].map((name) => t(`duty.field.${name}`))
  const rows = held.map(({heldOn, title, words: text, kind, staff, citizens}) => [
    formatDay(heldOn, 'th', 'short'),
    text ? `${title}: ${text}` : title,
    t(`duty.activityKind.${kind}`),
    ...[staff, citizens].map((count) => count.toLocaleString('en')),
  ])
  const blocks: Block[] = [
    {heading: t('duty.field.responsible'), text: [year.responsible, year.namedBy].filter(Boolean).join(' ตาม')},
    {heading: t('ethics.activities'), ...(rows.length > 0 ? {table: {head, rows}} : {text: t('ethics.none')})},
  ]
  return {year, blocks}
}

export const ethicsCode: LivePage = async (context) => {
  const {db, provinceId, fiscalYear, on, t} = context
  const found = await yearOf(context)
  if (!found) return null
  const end = fiscalYearEnd(fiscalYear)
  const {citation, standards} = standardsOn(on < end ? on : end)
  const advice = (await adviceForAll(db, provinceId)).filter(({answeredOn}) => String(answeredOn) <= end)
  return [
    {heading: t('ethics.standards'), text: t('ethics.standardsOf', citation)},
    ...standards.map((standard, at) => ({text: `(${at + 1}) ${standard}`})),
    ...found.blocks,
    {heading: t('advice.many'), text: t('ethics.whereToAsk', {responsible: found.year.responsible})},
    ...advice.map(({forAll}) => ({text: String(forAll)})),
  ]
}

export const ethicsReport: LivePage = async (context) => {
  const {db, provinceId, fiscalYear, t} = context
  const found = await yearOf(context)
  if (!found) return null
  const cases = await casesBetween(db, provinceId, fiscalYearStart(fiscalYear), fiscalYearEnd(fiscalYear))
  const deleted = await deletedOfYear(db, questionSubject, provinceId, fiscalYear)
  const answered = deleted + cases.asked.filter(({answeredOn}) => answeredOn).length
  const rows = measures.map((measure) => [
    t(`misconduct.measure.${measure}`),
    String(cases.found.filter((each) => each.measure === measure).length || t('ethics.none')),
  ])
  return [
    ...found.blocks,
    {heading: t('advice.many'), text: t('ethics.adviceCount', {asked: deleted + cases.asked.length, answered})},
    {heading: t('misconduct.many'), table: {head: [t('misconduct.field.measure'), t('ethics.cases')], rows}},
    {heading: t('duty.field.remarks'), text: found.year.remarks ?? t('ethics.none')},
  ]
}

export const reportPaper: DocumentTemplate = {
  name: 'ethics-report',
  view: 'duties/sheet',
  async draw(deps, db, id) {
    const {unitId, fiscalYear} = await dutyById(db, id)
    const blocks = await drawLive(deps, db, unitId, {page: 'ethics-report', fiscalYear})
    const head = {unitId, fiscalYear, title: 'รายงานผลการดำเนินงานด้านจริยธรรม', back: dutyPath(id)}
    return blocks && {model: await sheetOf(deps, db, head, blocks), named: []}
  },
  unkept: async () => [],
}
