// The Service Link letter, the memorandum under which it goes up for signature, and the letter of a reminder.

import {hash} from 'node:crypto'
import {type Deps, type Office, type Reader, translator} from '#core'
import {
  type ApprovalKind,
  decisionsOf,
  holderName,
  nameLine,
  officeNames,
  postOf,
  type RouteTemplate,
} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn, withheld} from '#services/documents'
import {bangkokDay, bangkokMinute, type Day, formatDay} from '#thai'
import {barsOf, concernedBy} from '../concern/concern.store.ts'
import {matterNumber} from '../matter/matter.ts'
import {linkClock} from './clock.ts'
import {letterEnded, resubmitLetter} from './letter.actions.ts'
import {headOf} from './letter.ts'
import {entriesOf, entryById, linkById, originOf} from './link.store.ts'
import {enclosedIn, linkMatter, linkPath, linkSubject, namesInformant} from './link.ts'
import {signingOf} from './signer.ts'
import type {LinkTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day) => formatDay(day, 'th', 'long')

export const informantParts = ['name', 'address', 'phone', 'email'] as const

async function frameOf(deps: Deps, db: Reader, link: LinkTable, signed: string | null) {
  const names = await officeNames(deps, db, link.unitId)
  const {office, isSecret, concernsGovernor} = await signingOf(db, link.matterId, deps.clock.today())
  // the one known holder of an office may be whom a secret matter concerns
  const name = office && !signed && !isSecret ? await holderName(deps, db, office, link.unitId) : null
  const lines: string[] = signed
    ? JSON.parse(signed)
    : [nameLine(name), office ? postOf(office, names) : `ตำแหน่ง ${'.'.repeat(40)}`]
  const governor = postOf('governor', names)
  return {
    crumbs: [],
    back: linkPath(link.id),
    office: names.office,
    province: names.office.replace(/^สำนักงาน/, ''),
    to: link.addressee,
    secrecy: isSecret ? 'ลับ' : null,
    asked: link.asked === 1 || concernsGovernor,
    answerTo: isSecret ? 'ศูนย์ดำรงธรรมจังหวัด' : 'จังหวัด',
    signature: concernsGovernor || lines.at(-1) === governor ? lines : [...lines, 'ปฏิบัติราชการแทน', governor],
  }
}

/**
 * The kept paper has only places for the informant, who stays sealed, and for the officer's words, which stand in the link
 * alone. There nothing changes them once it is signed, but the hiding of a third person's data.
 */
export const letterForm: DocumentTemplate = {
  name: linkMatter,
  view: 'damrongtham/link/letter',
  async draw(deps, db, id) {
    const link = await linkById(db, id)
    if (!link) return null
    const origin = await originOf(db, link)
    const [request] = await decisionsOf(db, linkSubject, id)
    const isSameDay = bangkokDay(origin.recordedAt) === origin.receivedOn
    const hour = isSameDay ? ` เวลา ${bangkokMinute(origin.recordedAt).slice(11).replace(':', '.')} น.` : ''
    const model = {
      ...(await frameOf(deps, db, link, link.signature)),
      title: withheld('title', ''),
      letter: link.letter,
      date: link.sentOn && longDay(link.sentOn),
      enclosed: enclosedLine(link),
      reference: matterNumber(origin),
      received: longDay(origin.receivedOn) + hour,
      spot: link.spot && withheld('spot', ''),
      what: withheld('what', ''),
      soFar: thai(`link.soFar.${link.soFar}`),
      informant: namesInformant(link, origin)
        ? informantParts.map((at) => ({label: thai(`link.of.${at}`), value: withheld(at, '')}))
        : null,
      days: (await linkClock(deps, db)).days(request?.proposedOn ?? link.sentOn ?? deps.clock.today()),
      draft: link.sentOn === null ? markOf(link) : null,
    }
    return {model, named: []}
  },
  unkept: async () => [],
}

/** Kept under the id of its entry. As in the first letter, the link's title is filled in when it is shown. */
export const reminderForm: DocumentTemplate = {
  name: 'link-reminder',
  view: 'damrongtham/link/reminder',
  async draw(deps, db, id) {
    const entry = await entryById(db, id)
    const link = entry && (await linkById(db, entry.linkId))
    if (!link) return null
    const {nth, onDay, dueOn, letter} = entry
    const moved = (await entriesOf(db, [link.id])).find((each) => each.kind === 'moved' && each.id < id)
    const addressee = moved?.agencyId ? await headOf(deps, db, moved.agencyId) : link.addressee
    const model = {
      ...(await frameOf(deps, db, {...link, addressee}, null)),
      title: `${link.asked ? 'ขอทราบผลการดำเนินการ' : 'เร่งรัดการรายงานผล'} (ครั้งที่ ${nth})`,
      letter,
      date: longDay(onDay),
      about: withheld('title', ''),
      refers: `ที่ ${link.letter} ลงวันที่ ${longDay(link.sentOn ?? onDay)}`,
      due: longDay(dueOn ?? onDay),
    }
    return {model, named: []}
  },
  unkept: unarchivedIn('link-reminder', 'linkEntry', 'onDay', {kind: 'reminder'}),
}

function enclosedLine(link: LinkTable): string | null {
  const {length} = enclosedIn(link)
  const parts = [
    link.enclosures && withheld('enclosures', ''),
    length > 0 && `ภาพถ่ายหรือเอกสารประกอบเรื่อง จำนวน ${length} รายการ`,
  ]
  return parts.filter(Boolean).join(' และ') || null
}

/** Tells one wording of a letter from another. One without enclosures keeps the mark under which it was submitted. */
const markOf = ({
  addressee,
  asked,
  title,
  what,
  spot,
  soFar,
  informant,
  enclosures,
  enclosedFiles,
}: LinkTable): string =>
  hash(
    'sha256',
    JSON.stringify([addressee, asked, title, what, spot, soFar, informant]) +
      (enclosures ?? '') +
      (enclosedFiles ?? ''),
  )
    .slice(0, 12)
    .toUpperCase()

const routeTo = (office: Office): RouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

/**
 * A decision is kept for good and read by whoever took part, while a matter may be handed over. So the memorandum names
 * the letter by its mark alone, and the letter stands beside it.
 */
export const proposedLetter: ApprovalKind = {
  label: 'link.one',
  subject: linkSubject,
  routes: [routeTo('head-of-office'), routeTo('deputy-governor'), routeTo('governor')],
  href: linkPath,
  async draw(db, id) {
    const link = await linkById(db, id)
    if (!link) return null
    const title = `หนังสือส่งต่อของศูนย์ดำรงธรรม เรื่องที่ ${matterNumber(await originOf(db, link))}`
    const isSecret = (await barsOf(db, link.matterId)).length > 0
    const document = {
      opening: `ศูนย์ดำรงธรรมจังหวัดได้จัดทำ${title} เพื่อส่งให้หน่วยงานที่เกี่ยวข้อง ตามร่างหนังสือที่เสนอมาพร้อมนี้ (รหัสร่าง ${markOf(link)})`,
      blocks: [],
      closing: `จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบโปรดลงนามในหนังสือ${isSecret ? '' : 'แทนผู้ว่าราชการจังหวัด'}`,
    }
    return {unitId: link.unitId, unitName: 'กลุ่มงานศูนย์ดำรงธรรมจังหวัด', title, amount: null, document}
  },
  async drifted(deps, db, {proposedOn}, on) {
    const {days} = await linkClock(deps, db)
    const values = {was: days(proposedOn), now: days(on)}
    return values.was === values.now ? [] : [{key: 'link.problem.otherDays', values}]
  },
  propose: resubmitLetter,
  printed: letterForm,
  stake: async ({db}, id) => ({concerned: await concernedBy(db, (await linkById(db, id))?.matterId ?? '')}),
  ended: letterEnded,
}
