// The letter to a petitioner. It is kept without his name and address.

import type {Deps, Reader} from '#core'
import {holderName, lines, officeNames, shownDocument} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatDay} from '#thai'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {tellingForLetter} from './telling.store.ts'

const name = 'petitioner-letter'

const payload = {progress: 'ความคืบหน้า', result: 'ผลการดำเนินการ'}

export async function letterModel(deps: Deps, db: Reader, id: string) {
  const telling = await tellingForLetter(db, id)
  if (!telling) return null
  const {unit} = await officeNames(deps, db, telling.unitId)
  const number = matterNumber(telling)
  const about = payload[telling.what]
  const received = formatDay(telling.receivedOn, 'th', 'long')
  return {
    title: `แจ้ง${about}เรื่องร้องทุกข์`,
    crumbs: [],
    back: matterPath(telling.matterId),
    letter: telling.letter,
    province: unit,
    signerName: await holderName(deps, db, 'head-of-office', telling.unitId, telling.onDay),
    date: formatDay(telling.onDay, 'th', 'long'),
    to: `ผู้ร้อง เรื่องที่ ${number}`,
    address: null,
    document: shownDocument({
      opening: `ตามที่ท่านได้ยื่นเรื่องต่อศูนย์ดำรงธรรม${unit} ซึ่งรับไว้เป็นเรื่องที่ ${number} เมื่อวันที่ ${received} นั้น จังหวัดขอแจ้ง${about} ดังนี้`,
      blocks: lines(telling.words),
      closing: 'จึงเรียนมาเพื่อทราบ',
    }),
  }
}

export const tellingLetter: DocumentTemplate = {
  name,
  view: 'damrongtham/telling/letter',
  async draw(deps, db, id) {
    const model = await letterModel(deps, db, id)
    return model && {model, named: []}
  },
  unkept: unarchivedIn(name, 'telling', 'onDay', {way: 'letter'}),
}
