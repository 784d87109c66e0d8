// The announcement (ประกาศ) of those who retire at the end of a fiscal year, with a list attached.
import {can, type Reader} from '#core'
import {notFound} from '#lib'
import {type EditableDocument, rewordedBody, shippedBody} from '#services/documents'
import {addDays, fiscalYearEnd, formatDay, fullName} from '#thai'
import {withQuery} from '#web'
import {civilServant, postName} from '../official/official.ts'
import {paragraphsOf} from '../paragraphs.ts'
import {type Directory, directoryOn} from '../unit/unit-directory.ts'
import {retirementsPath} from './retirement-filter.ts'
import type {Retirement} from './retirements.store.ts'

export const noticePath = `${retirementsPath}/notice`

const shipped = `
  ด้วยข้าราชการและเจ้าหน้าที่ในสังกัดส่วนราชการของ{จังหวัด} จำนวน {จำนวน} ราย ครบเกษียณอายุ และจะพ้นจากราชการเมื่อสิ้นปีงบประมาณ พ.ศ. {ปีงบประมาณ} ดังบัญชีรายชื่อแนบท้ายประกาศนี้
  {ข้อกฎหมาย}
  ทั้งนี้ {วันที่พ้นจากราชการ}`

type Facts = Record<'year' | 'count' | 'civil', number | string> & {province: string; since: string}

const noticeBody = (unitId: string, {year, count, civil, province, since}: Facts) =>
  shippedBody({
    kind: 'retirement-notice',
    unitId,
    shipped,
    required: {จำนวน: String(count), ปีงบประมาณ: String(year), วันที่พ้นจากราชการ: since},
    optional: {
      จังหวัด: province,
      ข้อกฎหมาย:
        civil === 0
          ? ''
          : `ในจำนวนนี้เป็นข้าราชการ ${civil} ราย ซึ่งพ้นจากราชการตามมาตรา 19 แห่งพระราชบัญญัติบำเหน็จบำนาญข้าราชการ พ.ศ. 2494`,
    },
  })

/** The announcement has no record, so its wording and its signed copies belong to the province. */
export const editableNotice: EditableDocument = {
  name: 'retirement-notice',
  isNeverArchived: true,
  recurringKind: 'retirement-notice',
  async requireAuthor(_, db, {ability}, unitId) {
    if ((await directoryOn(db)).get(unitId)?.parentId !== null || !can(ability, 'draft', 'Order', {unitId}))
      throw notFound()
    return {record: {subject: 'Unit', subjectId: unitId, unitId}, href: noticePath, stage: 'draft'}
  },
  async draft(_, db, unitId) {
    const province = (await directoryOn(db)).get(unitId)?.name ?? ''
    const {wording} = noticeBody(unitId, {year: '…', count: '…', civil: '…', province, since: 'ตั้งแต่วันที่ …'})
    return {title: 'ประกาศผู้พ้นจากราชการเพราะครบเกษียณอายุ', wording, names: [], takesUrgency: false}
  },
}

type Notice = {unitId: string; year: number; rows: readonly Retirement[]; directory: Directory; signature: string[]}

/** Official papers are in Thai for every reader. The law cited applies only to civil servants (RT-01). */
export async function retirementNotice(db: Reader, {unitId, year, rows, directory, signature}: Notice) {
  const usual = addDays(fiscalYearEnd(year), 1)
  const isUsual = rows.every(({retiresOn}) => retiresOn === usual)
  const civil = rows.filter(({personnelType}) => personnelType === civilServant).length
  const province = (signature.at(-1) ?? '').replace(/^ผู้ว่าราชการ/, '')
  const subject = `เรื่อง ผู้พ้นจากราชการเพราะครบเกษียณอายุ เมื่อสิ้นปีงบประมาณ พ.ศ. ${year}`
  const since = isUsual ? `ตั้งแต่วันที่ ${formatDay(usual, 'th', 'long')} เป็นต้นไป` : 'ตั้งแต่วันที่ที่ปรากฏในบัญชีรายชื่อ'
  const {document, wording} = noticeBody(unitId, {year, count: rows.length, civil, province, since})
  return {
    title: `ประกาศ${province} ${subject}`,
    crumbs: [],
    back: withQuery(retirementsPath, [
      ['from', String(year)],
      ['to', String(year)],
    ]),
    head: `ประกาศ${province}`,
    subject,
    text: paragraphsOf((await rewordedBody(db, wording, unitId)) ?? document),
    given: 'ประกาศ ณ วันที่ ................................................',
    signature,
    isUsual,
    annex: `บัญชีรายชื่อแนบท้ายประกาศ${province}`,
    items: rows.map((row, at) => ({
      place: String(at + 1),
      name: fullName(row),
      kind: row.personnelType,
      post: postName(row),
      unit: directory.get(row.unitId)?.label ?? '',
      on: row.retiresOn === null ? '' : formatDay(row.retiresOn, 'th', 'short'),
    })),
  }
}
