// An audit whose findings concern three agencies.
import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import {fetchPageText, setUpFindingResponses} from './answers.ts'
import type {TestPersonWithClient} from './audit-office.ts'
import {idFromPath, postAndAssertAccepted} from './audit-plans.ts'
import {writeFixtureInTransaction} from './findings.ts'

export const [treasury, land, energy] = ['คลัง', 'ที่ดิน', 'พลังงาน'].map((name) => `สำนักงาน${name}จังหวัดมุกดาหาร`) as [
  string,
  string,
  string,
]
export const titles = ['เบิกค่าเดินทางซ้ำ', 'นำส่งค่าธรรมเนียมล่าช้า', 'ครุภัณฑ์สูญหาย']
export const titlesIn = (text: string) => titles.filter((title) => text.includes(title))

/** The treasury office is audited. The land office and the energy office have one finding each, too. */
export async function setUpAuditOfSeveralAgencies(t: ExecutionContext) {
  const office = await setUpFindingResponses(t)
  const {deps, id, add, bring, chief, address, engagementId, engagement} = office
  const findings: string[] = []
  for (const [at, name] of [treasury, land, energy].entries())
    findings.push(idFromPath(await add({title: titles[at] ?? '', agencyId: id(name)})))
  const meeting = {kind: 'closing', heldOn: '2026-12-30', attendees: 'ผู้แทน', minutes: '-', version: 1} as const
  const recorded = {recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ'}
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('auditMeeting')
      .values({id: newId(), engagementId, unitId: office.unit, ...meeting, ...recorded})
      .execute(),
  )
  await bring({state: 'draft-report'})
  const sendFirst = async () =>
    postAndAssertAccepted(t, chief, `${address}/draft-report`, {
      onDay: '4/1/2570',
      letter: 'มห 1',
      version: String((await engagement()).version),
    })
  const send = (about: string, onDay = '12/1/2570') =>
    postAndAssertAccepted(t, chief, `${address}/report/draft-letter/sending`, {about, onDay, letter: `มห ${about}`})
  const [own = '', ofLand = '', ofEnergy = ''] = findings
  const letter = (about?: string) =>
    fetchPageText(chief, `${address}/report/draft-letter${about ? `?about=${about}` : ''}`)
  const opens = async ({client}: TestPersonWithClient, finding: string) =>
    (await client.get(`/audits/findings/${finding}`)).status
  const mailForm = (name: string) => `/dispatch/Engagement/${engagementId}/${name}`
  const offered = async (name: string) => {
    const text = await fetchPageText(chief, mailForm(name))
    return ['หัวหน้าหน่วยรับตรวจ', 'หัวหน้าหน่วยอื่น'].filter((person) => text.includes(person))
  }
  return {...office, own, ofLand, ofEnergy, sendFirst, send, letter, opens, mailForm, offered}
}
