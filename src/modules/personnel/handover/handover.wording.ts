// The editable wording of the memorandum by which somebody hands over work.
import {can} from '#core'
import {notFound, orNotFound} from '#lib'
import {buildBodyFromStandardWording, type DocumentBlock, type EditableDocument} from '#services/documents'
import {findResponsibilityHolder} from './handover.read.ts'
import {handoverPath} from './handover.ts'

const defaultWording = `
  {คำสั่งที่อ้าง} งานในความรับผิดชอบของ {ผู้ส่งมอบ} {ตำแหน่ง} เท่าที่บันทึกไว้ในระบบ โดยไม่รวมเรื่องลับ (ถ้ามี) มีสถานะการส่งมอบ ณ วันที่ของบันทึกนี้ ดังนี้
  {รายการงาน}
  จึงเรียนมาเพื่อโปรดทราบ`

type Facts = {orders: string; post: string; blocks: DocumentBlock[]}

export const buildHandoverMemoBody = ({name, unitId}: {name: string; unitId: string}, {orders, post, blocks}: Facts) =>
  buildBodyFromStandardWording({
    kind: 'work-handover',
    unitId,
    shipped: defaultWording,
    required: {ผู้ส่งมอบ: name, รายการงาน: blocks},
    optional: {คำสั่งที่อ้าง: orders && `ตาม${orders} นั้น`, ตำแหน่ง: post && `ตำแหน่ง${post}`},
  })

/**
 * Makes the wording of the handover memorandum editable. The editor omits the list of responsibilities, because that
 * list differs according to each user's permissions.
 */
export const editableHandoverMemo: EditableDocument = {
  name: 'work-handover',
  isNeverArchived: true,
  recurringKind: 'work-handover',
  async requireAuthor(_, db, {ability}, id) {
    const {unitId} = orNotFound(await findResponsibilityHolder(db, id))
    if (!can(ability, 'handOver', 'Official', {id, unitId})) throw notFound()
    return {record: {subject: 'Official', subjectId: id, unitId}, href: `${handoverPath(id)}/print`, stage: 'draft'}
  },
  async draft(_, db, id) {
    const giver = await findResponsibilityHolder(db, id)
    if (!giver) return null
    const {wording} = buildHandoverMemoBody(giver, {orders: 'คำสั่ง …', post: ' …', blocks: [{kind: 'text', text: '…'}]})
    return {title: `บันทึกส่งมอบงานของ ${giver.name}`, wording, names: [giver.name], takesUrgency: true}
  },
}
