// The papers of a dispute. They are kept with a blank for the buyer's name, which is filled in when one is shown.
import {type Deps, type Reader, translator} from '#core'
import {heading, lines, text} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn, withheld} from '#services/documents'
import {type Day, formatBaht} from '#thai'
import {blank, documentOf, documentView, facts, type Leaf, longDay, numbered} from '../counter/paper.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {meetingOf, meetingsOf, type NumberedDispute, numberedDispute} from './consumer.store.ts'
import {notices} from './consumer.ts'
import type {MediationTable} from './tables.ts'

const thai = translator('th')
const buyer = withheld('buyer', blank)
const subCommittee = 'คณะอนุกรรมการคุ้มครองผู้บริโภคประจำจังหวัด'

type Leaves = [Leaf, ...Leaf[]]

const draw = (deps: Deps, db: Reader, row: NumberedDispute, leaves: Leaves, secret = false) =>
  documentOf(
    deps,
    db,
    {unitId: row.unitId, reference: `เรื่องที่ ${matterNumber(row)}`, back: matterPath(row.id), ...(secret && {secret})},
    leaves,
  )

const opening = (row: NumberedDispute, from: string) =>
  `ศูนย์ดำรงธรรมจังหวัดได้รับเรื่องร้องทุกข์${from} เมื่อวันที่ ${longDay(row.receivedOn)} กรณี ${row.goods}`

const sides = (row: NumberedDispute) => ({
  ผู้บริโภค: buyer,
  ผู้ประกอบธุรกิจ: row.firmName,
  เลขประจำตัวผู้เสียภาษี: row.firmTaxNumber,
  ที่อยู่ผู้ประกอบธุรกิจ: row.firmAddress,
  สินค้าหรือบริการ: row.goods,
})

const sheet = (row: NumberedDispute) =>
  facts({
    ...sides(row),
    วันที่ซื้อหรือทำสัญญา: row.boughtOn && longDay(row.boughtOn),
    ราคา: row.price === null ? null : `${formatBaht(row.price)} บาท`,
    วิธีชำระเงิน: row.paidBy,
    ความเสียหาย: row.damage,
    ความประสงค์: row.wish,
    พยานหลักฐาน: row.evidence,
  })

const bothSides: NonNullable<Leaf['signers']> = [['ผู้บริโภค', buyer], ['ผู้ประกอบธุรกิจหรือผู้รับมอบอำนาจ'], ['ผู้ไกล่เกลี่ย']]

/** The sheet with the four notices, to be handed over. It follows the sheet, and is not kept. */
export const noticesDocument = (deps: Deps, row: NumberedDispute) =>
  draw(deps, deps.db, row, [
    {
      title: 'ใบรับเรื่องร้องทุกข์และแจ้งสิทธิของผู้บริโภค',
      on: row.receivedOn,
      blocks: [
        sheet(row),
        heading('สิทธิและหน้าที่ที่ผู้บริโภคควรทราบ'),
        ...numbered(notices.map((notice) => thai(`consumer.notice.${notice}`))),
      ],
      signers: [['ผู้บริโภค ผู้รับทราบ', buyer], ['เจ้าหน้าที่ผู้แจ้ง']],
    },
  ])

function ofDispute(
  name: string,
  day: 'evidenceAskedOn' | 'settledOn' | 'referredOn',
  leaves: (row: NumberedDispute, on: Day, meetings: MediationTable[]) => Leaves,
): DocumentTemplate {
  return {
    name,
    view: documentView,
    async draw(deps, db, id) {
      const row = await numberedDispute(db, id)
      const on = row?.[day]
      return row && on ? draw(deps, db, row, leaves(row, on, await meetingsOf(db, [id]))) : null
    },
    unkept: unarchivedIn(name, 'consumerDispute', day),
  }
}

function ofMeeting(
  name: string,
  day: 'invitedOn' | 'heldOn',
  leaves: (row: NumberedDispute, on: Day, meeting: MediationTable) => Leaves,
): DocumentTemplate {
  return {
    name,
    view: documentView,
    async draw(deps, db, id) {
      const meeting = await meetingOf(db, id)
      const row = meeting && (await numberedDispute(db, meeting.disputeId))
      const on = meeting?.[day]
      return meeting && row && on ? draw(deps, db, row, leaves(row, on, meeting), day === 'heldOn') : null
    },
    unkept: unarchivedIn(name, 'mediation', day),
  }
}

export const disputeTemplates = {
  evidence: ofDispute('consumer-evidence', 'evidenceAskedOn', (row, on) => [
    {
      title: 'ขอให้ส่งพยานหลักฐานเพิ่มเติม',
      on,
      to: buyer,
      letter: row.evidenceLetter,
      blocks: [
        text(`ตามที่${opening(row, 'ของท่าน')} นั้น จังหวัดขอให้ท่านชี้แจงข้อเท็จจริงหรือส่งพยานหลักฐานเพิ่มเติม ดังนี้`),
        ...lines(row.evidenceWanted),
        text('จึงเรียนมาเพื่อโปรดส่งให้ศูนย์ดำรงธรรมจังหวัดโดยเร็ว'),
      ],
    },
  ]),

  invitation: ofMeeting('mediation-invitation', 'invitedOn', (row, on, {round, plannedOn, beginsAt, venue, letter}) => {
    const to = (whom: string, from: string, bring: string): Leaf => ({
      title: `ขอเชิญร่วมการไกล่เกลี่ยข้อพิพาท ครั้งที่ ${round}`,
      on,
      to: whom,
      letter,
      blocks: [
        text(`ด้วย${opening(row, from)} โดยผู้บริโภคมีความประสงค์ ดังนี้ ${row.wish}`),
        text(
          `จังหวัดขอเชิญท่านร่วมการไกล่เกลี่ย ในวันที่ ${longDay(plannedOn)} เวลา ${beginsAt.replace(':', '.')} น. ณ ${venue} โดยโปรดนำ${bring}มาด้วย ทั้งนี้ การไกล่เกลี่ยเป็นไปโดยสมัครใจและเป็นการลับ`,
        ),
        text('จึงเรียนมาเพื่อโปรดเข้าร่วมตามวัน เวลา และสถานที่ดังกล่าว'),
      ],
    })
    return [
      to(row.firmName, 'จากผู้บริโภค', 'เอกสารที่เกี่ยวข้องและหนังสือมอบอำนาจ (ถ้ามี) '),
      to(buyer, `ของท่านเกี่ยวกับ ${row.firmName}`, 'บัตรประจำตัวประชาชนและพยานหลักฐาน'),
    ]
  }),

  record: ofMeeting('mediation-record', 'heldOn', (row, on, {round, venue, present, offer, result}) => [
    {
      title: `บันทึกการไกล่เกลี่ย ครั้งที่ ${round}`,
      on,
      blocks: [
        facts({...sides(row), สถานที่: venue, ผู้เข้าร่วม: present, ข้อเสนอ: offer, ผล: thai(`consumer.result.${result}`)}),
      ],
      signers: bothSides,
    },
  ]),

  agreement: ofDispute('consumer-agreement', 'settledOn', (row, on) => [
    {
      title: 'บันทึกข้อตกลงระงับข้อพิพาท',
      on,
      blocks: [
        facts(sides(row)),
        text('คู่กรณีทั้งสองฝ่ายตกลงระงับข้อพิพาทด้วยความสมัครใจ ดังนี้'),
        ...lines(row.terms),
        text('คู่กรณีได้อ่านและเข้าใจข้อความโดยตลอดแล้ว จึงลงลายมือชื่อไว้เป็นหลักฐาน และต่างเก็บไว้ฝ่ายละหนึ่งฉบับ'),
      ],
      signers: [...bothSides, ['พยาน']],
    },
  ]),

  referral: ofDispute('consumer-referral', 'referredOn', (row, on, meetings) => {
    const days = meetings.flatMap(({heldOn}) => (heldOn ? `วันที่ ${longDay(heldOn)}` : []))
    const tried = days.length > 0 ? `ศูนย์ได้ไกล่เกลี่ยแล้ว ${days.length} ครั้ง เมื่อ${days.join(' และ')} ` : ''
    const why = `${tried}เรื่องไม่เป็นที่ยุติ เนื่องจาก${thai(`consumer.unsettledWhy.${row.unsettledWhy}`)}`
    return [
      {
        title: 'ส่งเรื่องร้องทุกข์ของผู้บริโภค',
        on,
        to: `ประธาน${subCommittee}`,
        letter: row.letter,
        enclosed: 'สำเนาคำร้องทุกข์และพยานหลักฐาน',
        blocks: [
          text(`ด้วย${opening(row, 'จากผู้บริโภค')} มีรายละเอียด ดังนี้`),
          sheet(row),
          text(`${why} และศูนย์มีความเห็น ดังนี้ ${row.opinion}`),
          text('จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการ และแจ้งผลให้ศูนย์ดำรงธรรมจังหวัดทราบด้วย'),
        ],
      },
      {
        title: 'แจ้งการส่งเรื่องร้องทุกข์ให้คณะอนุกรรมการ',
        on,
        to: buyer,
        letter: row.letter,
        blocks: [
          text(`ตามที่${opening(row, 'ของท่าน')} นั้น ${why} จังหวัดจึงได้ส่งเรื่องให้${subCommittee}พิจารณาดำเนินการแล้ว`),
          text(`จึงเรียนมาเพื่อทราบ ทั้งนี้ ${thai('consumer.notice.limitation')}`),
        ],
      },
    ]
  }),
}
