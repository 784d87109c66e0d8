// Takes sorted matters of the example province to their agencies, each step on its own day.

import {type Caller, type Deps, type Tx, transact} from '#core'
import {clockOn} from '#lib'
import {linkClock} from '#modules/damrongtham/link/clock.ts'
import {enterAct} from '#modules/damrongtham/link/entry.actions.ts'
import {proposeLetter} from '#modules/damrongtham/link/letter.actions.ts'
import {agenciesOf} from '#modules/damrongtham/link/letter.ts'
import {linkSubject} from '#modules/damrongtham/link/link.ts'
import {remind} from '#modules/damrongtham/link/remind.ts'
import type {ActName} from '#modules/damrongtham/link/tables.ts'
import {placeOf} from '#modules/damrongtham/matter/matter.page.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {actorNamed} from '#services/accounts'
import {openDecision, sign} from '#services/approvals'
import {addDays, type Day} from '#thai'

/** What follows the letter, and how many days after the matter came. */
const courses = {
  proposed: [],
  sent: [],
  'at-work': [
    ['receipt', 1],
    ['progress', 6],
  ],
  'not-ours': [['not-ours', 2]],
  answered: [['answer', 9]],
  checked: [
    ['answer', 11],
    ['accepted', 11],
  ],
} satisfies Record<string, [ActName, number][]>

/** `agency`: a part of its name; left out, the district of the matter. What would lie after today is left undone. */
export type LinkStory = {matter: MatterTable; until: keyof typeof courses; agency?: string; answer?: string}

const payload: Partial<Record<ActName, string>> = {
  progress: 'ลงพื้นที่ตรวจสอบร่วมกับผู้ใหญ่บ้านแล้ว อยู่ระหว่างประสานหน่วยงานที่เกี่ยวข้อง',
  'not-ours': 'ตรวจสอบแล้วเป็นเรื่องในอำนาจหน้าที่ขององค์กรปกครองส่วนท้องถิ่น',
  answer: 'ตรวจสอบข้อเท็จจริงและแก้ไขความเดือดร้อนแล้ว ผู้เกี่ยวข้องรับทราบและพอใจ',
}

export async function linkDemo(deps: Deps, stories: readonly LinkStory[]): Promise<void> {
  const today = deps.clock.today()
  const named = async (account: string): Promise<Caller> => {
    const actor = await actorNamed(deps, account)
    return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  }
  const officer = await named('centre-officer')
  const chief = await named('head-of-office')
  const contact = await named('district-contact')
  const on = <T>(day: Day, who: Caller, act: (tx: Tx) => Promise<T>) =>
    transact({...deps, clock: clockOn(day)}, who, act)
  const agencies = await agenciesOf(deps.db, stories[0]?.matter.unitId ?? '', today)
  const among = (part: string) => agencies.find(({name}) => name.includes(part))
  const clock = await linkClock(deps, deps.db)
  for (const {matter, until, agency = `อำเภอ${matter.district}`, answer} of stories) {
    const {title, what, receivedOn} = matter
    const agencyId = among(agency)?.id ?? null
    const to = {agencyId, outside: agencyId === null ? agency : null, addressee: null, asked: false}
    const letter = {...to, title, what, spot: placeOf(matter) || null, soFar: 'not-yet', needed: null} as const
    const id = await on(receivedOn, officer, (tx) => proposeLetter(tx, deps, matter.id, letter))
    if (until === 'proposed') continue
    await on(receivedOn, chief, async (tx) => {
      const approvalRequest = await openDecision(tx.db, linkSubject, id)
      await sign(tx, deps, approvalRequest?.id ?? '', {outcome: 'approve', words: null, returnTo: null, version: 1})
    })
    for (const [name, days] of courses[until] as [ActName, number][]) {
      const day = addDays(receivedOn, days)
      if (day > today) break
      const text = (name === 'answer' ? answer : null) ?? payload[name] ?? null
      const input = {
        agencyId: among('ส่งเสริมการปกครองท้องถิ่น')?.id ?? null,
        outside: null,
        onDay: null,
        dueOn: null,
        words: text,
      }
      const who = name !== 'accepted' && agency.includes('ดอนตาล') ? contact : officer
      await on(day, who, (tx) => enterAct(tx, deps, {id, name, version: null}, input))
    }
    if (until !== 'sent') continue
    for (const day of [0, 1, 2].map((input) => clock.nextReminder(receivedOn, input)))
      if (day !== null && day <= today) await on(day, officer, (tx) => remind(tx, deps, clock, id))
  }
}
