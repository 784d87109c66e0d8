// The notice (ประกาศ) of those who retire at the end of a fiscal year, with a list attached.

import {addDays, fiscalYearEnd, formatDay, fullName} from '#thai'
import {withQuery} from '#web'
import {civilServant, postName} from '../official/official.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {retirementsPath} from './retirement-filter.ts'
import type {Retirement} from './retirements.store.ts'

export const noticePath = `${retirementsPath}/notice`

type Notice = {year: number; rows: readonly Retirement[]; directory: Directory; signature: string[]}

/** Official papers are in Thai for every reader. The law cited applies only to civil servants (RT-01). */
export function retirementNotice({year, rows, directory, signature}: Notice) {
  const usual = addDays(fiscalYearEnd(year), 1)
  const isUsual = rows.every(({retiresOn}) => retiresOn === usual)
  const civil = rows.filter(({personnelType}) => personnelType === civilServant).length
  const province = (signature.at(-1) ?? '').replace(/^ผู้ว่าราชการ/, '')
  const subject = `เรื่อง ผู้พ้นจากราชการเพราะครบเกษียณอายุ เมื่อสิ้นปีงบประมาณ พ.ศ. ${year}`
  const since = isUsual ? `ตั้งแต่วันที่ ${formatDay(usual, 'th', 'long')} เป็นต้นไป` : 'ตั้งแต่วันที่ที่ปรากฏในบัญชีรายชื่อ'
  return {
    title: `ประกาศ${province} ${subject}`,
    crumbs: [],
    back: withQuery(retirementsPath, [
      ['from', String(year)],
      ['to', String(year)],
    ]),
    head: `ประกาศ${province}`,
    subject,
    text: [
      `ด้วยข้าราชการและเจ้าหน้าที่ในสังกัดส่วนราชการของ${province} จำนวน ${rows.length} ราย ครบเกษียณอายุ และจะพ้นจากราชการเมื่อสิ้นปีงบประมาณ พ.ศ. ${year} ดังบัญชีรายชื่อแนบท้ายประกาศนี้`,
      ...(civil === 0
        ? []
        : [`ในจำนวนนี้เป็นข้าราชการ ${civil} ราย ซึ่งพ้นจากราชการตามมาตรา 19 แห่งพระราชบัญญัติบำเหน็จบำนาญข้าราชการ พ.ศ. 2494`]),
      `ทั้งนี้ ${since}`,
    ],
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
