// What the example's member has done: two questions on the coming meeting, a proposal, and a remark on a visit.

import {type Deps, type Tx, transact} from '#core'
import {refuseOffer} from '#modules/committee/offer/offer.actions.ts'
import {proposeItem} from '#modules/committee/offer/proposal.actions.ts'
import {addRemark} from '#modules/committee/oversight/remark.actions.ts'
import {answerQuestion, askQuestion} from '#modules/committee/question/question.actions.ts'
import {actorNamed} from '#services/accounts'

export async function memberActsDemo(deps: Deps, committeeId: string): Promise<void> {
  async function as<T>(account: string, act: (tx: Tx) => Promise<T>): Promise<T> {
    const actor = await actorNamed(deps, account)
    return transact(deps, {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}, act)
  }
  const item = await deps.db
    .selectFrom('agendaItem')
    .select(['id', 'meetingId'])
    .where('committeeId', '=', committeeId)
    .where('state', '=', 'waiting')
    .where('kind', '=', 'guideline')
    .executeTakeFirstOrThrow()
  const ask = (text: string) => as('member', (tx) => askQuestion(tx, item, {text, memberId: null, askedOn: null}))
  const first = await ask('กรอบนี้ต่างจากรอบที่แล้วอย่างไร')
  const answer = {answer: 'เพิ่มน้ำหนักงานบริการประชาชน ส่วนอื่นคงเดิม', answeredOn: deps.clock.today(), version: 1}
  await as('secretary', (tx) => answerQuestion(tx, item, first, answer))
  await ask('ข้าราชการที่ย้ายมาระหว่างรอบใช้กรอบของหน่วยงานใด')

  const proposal = {
    title: 'การเตรียมผู้สืบทอดตำแหน่งของผู้ที่จะเกษียณอายุ',
    background: 'หลายส่วนราชการจะมีหัวหน้ากลุ่มงานเกษียณอายุพร้อมกัน',
    proposal: 'ให้สำรวจตำแหน่งที่จะว่างในสามปี',
    ...{memberId: null, proposedOn: null, parties: null, secret: false},
  }
  const id = await as('member', (tx) => proposeItem(tx, committeeId, proposal))
  await as('secretary', (tx) => refuseOffer(tx, id, {reason: 'รวมอยู่ในแผนพัฒนาบุคลากรที่จะเสนอในไตรมาสหน้าแล้ว', version: 1}))

  const visit = await deps.db.selectFrom('oversightVisit').select(['id', 'projectId']).executeTakeFirstOrThrow()
  const remark = {memberId: null, text: 'ชาวบ้านแจ้งว่าทางเบี่ยงไม่มีไฟส่องสว่างในเวลากลางคืน', pictures: []}
  await as('member', (tx) => addRemark(tx, visit.projectId, visit.id, remark))
}
