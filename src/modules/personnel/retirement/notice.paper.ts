// The announcement (ประกาศ) of those who retire at the end of a fiscal year, with a list attached.
import {can, type Deps, type Reader} from '#core'
import {notFound} from '#lib'
import {
  buildBodyFromStandardWording,
  type EditableDocument,
  findCustomWording,
  loadBodyWithCustomWording,
  loadDocumentSigning,
  pickDocumentSigner,
  toDocumentView,
} from '#services/documents'
import {addDays, bangkokDay, type Day, fiscalYearEnd, fiscalYearOf, formatDay, fullName} from '#thai'
import {withQuery} from '#web'
import {civilServant, formatPositionName} from '../official/official.ts'
import {documentBodyToParagraphs} from '../paragraphs.ts'
import {loadUnitDirectoryOnDate, type UnitDirectory} from '../unit/unit-directory.ts'
import {listUpcomingRetirementYears, retirementsPath} from './retirement-filter.ts'
import type {Retirement} from './retirements.store.ts'

export const retirementNoticePath = `${retirementsPath}/notice`

const noticeKind = 'retirement-notice'

const defaultWording = `
  ด้วยข้าราชการและเจ้าหน้าที่ในสังกัดส่วนราชการของ{จังหวัด} จำนวน {จำนวน} ราย ครบเกษียณอายุ และจะพ้นจากราชการเมื่อสิ้นปีงบประมาณ พ.ศ. {ปีงบประมาณ} ดังบัญชีรายชื่อแนบท้ายประกาศนี้
  {ข้อกฎหมาย}
  ทั้งนี้ {วันที่พ้นจากราชการ}`

type Facts = Record<'year' | 'count' | 'civil', number | string> & {province: string; since: string}

const noticeBody = (unitId: string, {year, count, civil, province, since}: Facts) =>
  buildBodyFromStandardWording({
    kind: noticeKind,
    unitId,
    shipped: defaultWording,
    required: {จำนวน: String(count), ปีงบประมาณ: String(year), วันที่พ้นจากราชการ: since},
    optional: {
      จังหวัด: province,
      ข้อกฎหมาย:
        civil === 0
          ? ''
          : `ในจำนวนนี้เป็นข้าราชการ ${civil} ราย ซึ่งพ้นจากราชการตามมาตรา 19 แห่งพระราชบัญญัติบำเหน็จบำนาญข้าราชการ พ.ศ. 2494`,
    },
  })

/**
 * A retirement announcement has no database record, but its custom wording must be stored under an ID. Builds that ID
 * by replacing the last four characters of the province's ID with the year.
 */
const idOfYear = (provinceId: string, year: number): string => `${provinceId.slice(0, -4)}${year}`

/**
 * Returns the ID under which the edited text of a year's retirement announcement is stored. Normally, the ID combines
 * the province's ID and the year. Text stored under the province's ID alone is a fallback, and applies only to the
 * fiscal year in which it was saved.
 */
export async function findRetirementNoticeWordingId(db: Reader, provinceId: string, year: number): Promise<string> {
  const id = idOfYear(provinceId, year)
  if (await findCustomWording(db, noticeKind, id)) return id
  const ofProvince = await findCustomWording(db, noticeKind, provinceId)
  return ofProvince && fiscalYearOf(bangkokDay(ofProvince.recordedAt)) === year ? provinceId : id
}

/**
 * Finds the province and fiscal year of a retirement announcement from the ID under which its wording is stored. That
 * is either the ID of one upcoming year's announcement, or the province's own ID, which means the current year.
 * @throws Refusal not-found for any other ID
 */
async function provinceAndYear(db: Reader, id: string, today: Day) {
  for (const province of (await loadUnitDirectoryOnDate(db)).values()) {
    if (province.parentId !== null) continue
    const year =
      id === province.id
        ? fiscalYearOf(today)
        : listUpcomingRetirementYears(today).find((each) => idOfYear(province.id, each) === id)
    if (year) return {unitId: province.id, province: province.name, year}
  }
  throw notFound()
}

const loadNoticeSigning = (deps: Deps, db: Reader, unitId: string) =>
  loadDocumentSigning(deps, db, {unitId, matter: 'personnel-documents'})

/**
 * Makes the wording of the yearly retirement announcement editable, separately for each year. Signed copies are
 * attached to the province's record instead of to a year, so that those of past years stay accessible.
 */
export const editableRetirementNotice: EditableDocument = {
  name: noticeKind,
  isNeverArchived: true,
  async requireAuthor({clock}, db, {ability}, id) {
    const {unitId, year} = await provinceAndYear(db, id, clock.today())
    if (!can(ability, 'draft', 'Order', {unitId})) throw notFound()
    const href = id === unitId ? retirementNoticePath : `${retirementNoticePath}?year=${year}`
    return {record: {subject: 'Unit', subjectId: unitId, unitId}, href, stage: 'draft'}
  },
  async draft(deps, db, id) {
    const {unitId, province, year} = await provinceAndYear(db, id, deps.clock.today())
    const {wording} = noticeBody(unitId, {year, count: '…', civil: '…', province, since: 'ตั้งแต่วันที่ …'})
    return {
      title: `ประกาศผู้พ้นจากราชการเพราะครบเกษียณอายุ ปีงบประมาณ พ.ศ. ${year}`,
      wording,
      names: [],
      takesUrgency: false,
      signing: await loadNoticeSigning(deps, db, unitId),
    }
  },
}

type Notice = {unitId: string; year: number; rows: readonly Retirement[]; directory: UnitDirectory}

/**
 * Builds the retirement announcement for a fiscal year, always in Thai. The law that it cites applies only to civil
 * servants (RT-01).
 */
export async function buildRetirementAnnouncement(deps: Deps, {unitId, year, rows, directory}: Notice) {
  const {db} = deps
  const subjectId = await findRetirementNoticeWordingId(db, unitId, year)
  const signing = await loadNoticeSigning(deps, db, unitId)
  const {lines: signature} = await pickDocumentSigner(db, {kind: noticeKind, subjectId}, signing)
  const usual = addDays(fiscalYearEnd(year), 1)
  const isUsual = rows.every(({retiresOn}) => retiresOn === usual)
  const civil = rows.filter(({personnelType}) => personnelType === civilServant).length
  const province = (signature.at(-1) ?? '').replace(/^ผู้ว่าราชการ/, '')
  const subject = `เรื่อง ผู้พ้นจากราชการเพราะครบเกษียณอายุ เมื่อสิ้นปีงบประมาณ พ.ศ. ${year}`
  const since = isUsual ? `ตั้งแต่วันที่ ${formatDay(usual, 'th', 'long')} เป็นต้นไป` : 'ตั้งแต่วันที่ที่ปรากฏในบัญชีรายชื่อ'
  const {document, wording} = noticeBody(unitId, {year, count: rows.length, civil, province, since})
  const body = (await loadBodyWithCustomWording(db, wording, subjectId)) ?? document
  return {
    title: `ประกาศ${province} ${subject}`,
    crumbs: [],
    back: withQuery(retirementsPath, [
      ['from', String(year)],
      ['to', String(year)],
    ]),
    head: `ประกาศ${province}`,
    subject,
    text: documentBodyToParagraphs(body),
    document: toDocumentView(body),
    given: 'ประกาศ ณ วันที่ ................................................',
    signature,
    isUsual,
    annex: `บัญชีรายชื่อแนบท้ายประกาศ${province}`,
    items: rows.map((row, at) => ({
      place: String(at + 1),
      name: fullName(row),
      kind: row.personnelType,
      post: formatPositionName(row),
      unit: directory.get(row.unitId)?.label ?? '',
      on: row.retiresOn === null ? '' : formatDay(row.retiresOn, 'th', 'short'),
    })),
  }
}
