// The note of the counter, the reasons for a delay, and the result.
import type {Deps, Reader} from '#core'
import {heading, text} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatBaht} from '#thai'
import {documentOf, documentView, facts, type Leaf, longDay, numbered} from '../counter/paper.ts'
import {matterNumber} from '../matter/matter.ts'
import {delayOf, manualOf, requestOf} from './permission.store.ts'
import {listIn, requestPath} from './permission.ts'
import type {ManualTable, RequestTable} from './tables.ts'

async function draw(
  deps: Deps,
  db: Reader,
  id: string,
  leavesOf: (request: RequestTable, manual: ManualTable) => [Leaf, ...Leaf[]] | null,
) {
  const request = await requestOf(db, id)
  const leaves = request && leavesOf(request, await manualOf(db, request.manualId))
  if (!request || !leaves) return null
  const about = {unitId: request.unitId, reference: `คำขอที่ ${matterNumber(request)}`, back: requestPath(id)}
  return documentOf(deps, db, about, leaves)
}

const requestPhrase = (request: RequestTable, {title, agency}: ManualTable) =>
  `คำขอที่ ${matterNumber(request)} เรื่อง ${title} ซึ่ง${agency}เป็นผู้พิจารณา เมื่อวันที่ ${longDay(request.receivedOn)}`

const nothingElse = 'เจ้าหน้าที่จะไม่เรียกเอกสารหรือหลักฐานอื่นเพิ่มเติมอีก'

function note(request: RequestTable, manual: ManualTable): [Leaf] {
  const {applicant, receivedOn, supplyBy, dueOn} = request
  const gaps = listIn(request.gaps)
  const brought = listIn(manual.papers).filter((document) => !gaps.includes(document))
  return [
    {
      title: gaps.length > 0 ? 'บันทึกความบกพร่องของคำขอและรายการเอกสารที่ต้องยื่นเพิ่มเติม' : 'บันทึกรับคำขอและตรวจสอบเอกสาร',
      on: receivedOn,
      blocks: [
        facts({
          ผู้ยื่นคำขอ: applicant,
          เรื่อง: manual.title,
          หน่วยงานผู้พิจารณา: manual.agency,
          คู่มือสำหรับประชาชน: `ฉบับที่ ${manual.edition} ประกาศเมื่อ ${longDay(manual.publishedOn)}`,
          ระยะเวลา: `${manual.days} วัน นับแต่เอกสารครบถ้วน`,
          ค่าธรรมเนียม: manual.fee === 0 ? 'ไม่มี' : `${formatBaht(manual.fee)} บาท`,
        }),
        ...(brought.length > 0 ? [heading('เอกสารที่ได้รับแล้ว'), ...numbered(brought)] : []),
        ...(supplyBy
          ? [
              heading('เอกสารที่ยังขาดหรือต้องแก้ไข'),
              ...numbered(gaps),
              text(`โปรดยื่นภายในวันที่ ${longDay(supplyBy)} มิฉะนั้นจะคืนคำขอ เมื่อยื่นครบตามบันทึกนี้แล้ว ${nothingElse}`),
            ]
          : [text(`คำขอและเอกสารครบถ้วน กำหนดพิจารณาแล้วเสร็จภายในวันที่ ${longDay(dueOn ?? receivedOn)} และ${nothingElse}`)]),
      ],
      signers: [
        ['ผู้ยื่นคำขอ', applicant],
        ['เจ้าหน้าที่ผู้รับคำขอ', request.recordedByName],
      ],
    },
  ]
}

function result(request: RequestTable, manual: ManualTable): [Leaf] | null {
  const {decision, decidedOn, toldOn, grounds, supplyBy} = request
  if (!toldOn || !decidedOn || decision === 'withdrawn' || decision === 'mistaken') return null
  const opening = `ตามที่ท่านได้ยื่น${requestPhrase(request, manual)} นั้น`
  const body =
    decision === 'returned'
      ? [
          text(`${opening} จังหวัดขอคืนคำขอ เนื่องจากไม่ได้รับเอกสารต่อไปนี้ภายในวันที่ ${longDay(supplyBy ?? decidedOn)}`),
          ...numbered(listIn(request.lacking)),
        ]
      : [
          text(
            `${opening} ได้พิจารณาแล้วเสร็จเมื่อวันที่ ${longDay(decidedOn)} ผลการพิจารณาคือ ${decision === 'granted' ? 'อนุญาต' : 'ไม่อนุญาต'}`,
          ),
          ...(grounds ? [text(grounds)] : []),
        ]
  const rights =
    decision === 'granted' ? '' : ' หากไม่เห็นด้วย ท่านอาจอุทธรณ์ตามกฎหมายว่าด้วยวิธีปฏิบัติราชการทางปกครอง หรือยื่นคำขอใหม่ได้'
  const title = decision === 'returned' ? 'คืนคำขอ' : 'แจ้งผลการพิจารณาคำขอ'
  return [
    {
      title,
      on: toldOn,
      to: request.applicant,
      letter: request.letter,
      blocks: [...body, text(`จึงเรียนมาเพื่อทราบ${rights}`)],
    },
  ]
}

export const requestTemplates = {
  note: {
    name: 'permission-note',
    view: documentView,
    draw: (deps, db, id) => draw(deps, db, id, note),
    unkept: unarchivedIn('permission-note', 'permissionRequest', 'receivedOn'),
  },
  result: {
    name: 'permission-result',
    view: documentView,
    draw: (deps, db, id) => draw(deps, db, id, result),
    unkept: unarchivedIn('permission-result', 'permissionRequest', 'toldOn', {
      decision: ['granted', 'refused', 'returned'],
    }),
  },
  delay: {
    name: 'permission-delay',
    view: documentView,
    async draw(deps, db, id) {
      const delay = await delayOf(db, id)
      if (!delay) return null
      const {explainedOn: on, letter, why, expectedOn} = delay
      return draw(deps, db, delay.requestId, (request, manual) => {
        const late = text(
          `คำขอดังกล่าวครบกำหนดตามคู่มือสำหรับประชาชนเมื่อวันที่ ${longDay(request.dueOn ?? on)} แต่ยังพิจารณาไม่แล้วเสร็จ เนื่องจาก ${why}${expectedOn ? ` คาดว่าจะแล้วเสร็จภายในวันที่ ${longDay(expectedOn)}` : ''}`,
        )
        return [
          {
            ...{title: 'แจ้งเหตุแห่งความล่าช้าในการพิจารณาคำขอ', on, letter, to: request.applicant},
            blocks: [
              text(`ตามที่ท่านได้ยื่น${requestPhrase(request, manual)} นั้น`),
              late,
              text('จึงเรียนมาเพื่อทราบ และขออภัยในความล่าช้า ทั้งนี้ ได้ส่งสำเนาหนังสือนี้ให้ ก.พ.ร. ทราบด้วยแล้ว'),
            ],
          },
          {
            ...{title: 'ส่งสำเนาหนังสือแจ้งเหตุแห่งความล่าช้า', on, letter, to: 'เลขาธิการ ก.พ.ร.'},
            enclosed: 'สำเนาหนังสือแจ้งผู้ยื่นคำขอ 1 ฉบับ',
            blocks: [
              text(`ด้วยจังหวัดได้รับ${requestPhrase(request, manual)} และยังพิจารณาไม่แล้วเสร็จตามกำหนด`),
              text('จังหวัดได้แจ้งผู้ยื่นคำขอแล้วตามสิ่งที่ส่งมาด้วย จึงเรียนมาเพื่อโปรดทราบ'),
            ],
          },
        ]
      })
    },
    unkept: unarchivedIn('permission-delay', 'permissionDelay', 'explainedOn'),
  },
} satisfies Record<string, DocumentTemplate>
