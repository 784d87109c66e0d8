// What waits for the committee of good governance: two long overdue findings, and what a member has brought up.
import {type Deps, transact} from '#core'
import {offerRecords, refuseOffer} from '#modules/committee/offer/offer.actions.ts'
import {offerKinds} from '#modules/committee/offer/offer.ts'
import {proposeItem} from '#modules/committee/offer/proposal.actions.ts'
import {addRemark} from '#modules/committee/oversight/remark.actions.ts'
import {answerQuestion, askQuestion} from '#modules/committee/question/question.actions.ts'
import {as, callerNamed} from '../acting.ts'
import {callNextMeeting, holdMeeting, minuted} from './meeting.ts'
import {offersText} from './texts/index.ts'

const subject = 'Finding'

export async function offerDemo(deps: Deps): Promise<void> {
  const caller = await callerNamed(deps, 'chief-auditor')
  const overdue = (await offerKinds(deps.modules).get(subject)?.offers(deps, caller.ability, {most: 2})) ?? []
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', 'good-governance')
    .executeTakeFirstOrThrow()
  if (overdue.length === 0) return
  const ids = overdue.map(({id}) => id)
  const note = offersText.overdueNote
  await transact(deps, caller, (tx) =>
    offerRecords(tx, deps, {subject, ids, committeeId: committee.id, note, withFiles: false}),
  )
}

/** The latest secret matter, and the secretary of the committee it was offered to. */
async function secretMatter(deps: Deps) {
  const caller = await callerNamed(deps, 'secretary')
  const waiting = deps.db.selectFrom('agendaOffer').selectAll().where('subject', '<>', subject).orderBy('id', 'desc')
  const offer = await waiting.executeTakeFirstOrThrow()
  return {house: {deps, caller, committeeId: offer.committeeId}, matter: {title: offer.title, offer}}
}

/** The secret matter that waits is resolved today. */
export async function secretMatterDemo(deps: Deps, resolution: string): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  const today = deps.clock.today()
  const meetings = deps.db.selectFrom('meeting').selectAll().where('committeeId', '=', house.committeeId)
  const next = await meetings.where('heldOn', '>', today).orderBy('heldOn').executeTakeFirstOrThrow()
  await holdMeeting(house, today, [{...matter, vote: {text: resolution}}], 'มห 0017/ว 2874')
  await minuted(deps, house.caller, await meetings.where('heldOn', '=', today).executeTakeFirstOrThrow(), next)
}

/** It is called after the dockets are written, or what they did earlier would count as changes since its notice. */
export async function nextMeetingDemo(deps: Deps): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  await callNextMeeting(house, [matter])
  await memberActsDemo(deps, house.committeeId)
}

// What the example's member has done: two questions on the coming meeting, a proposal, and a remark on a visit.

async function memberActsDemo(deps: Deps, committeeId: string): Promise<void> {
  const item = await deps.db
    .selectFrom('agendaItem')
    .select(['id', 'meetingId'])
    .where('committeeId', '=', committeeId)
    .where('state', '=', 'waiting')
    .where('kind', '=', 'guideline')
    .executeTakeFirstOrThrow()
  const ask = (text: string) => as(deps, 'member', (tx) => askQuestion(tx, item, {text, memberId: null, askedOn: null}))
  const first = await ask(offersText.questions.changes)
  const answer = {answer: offersText.questions.changesAnswer, answeredOn: deps.clock.today(), version: 1}
  await as(deps, 'secretary', (tx) => answerQuestion(tx, item, first, answer))
  await ask(offersText.questions.transfers)

  const proposal = {
    title: offersText.succession.title,
    background: offersText.succession.background,
    proposal: offersText.succession.proposal,
    ...{memberId: null, proposedOn: null, parties: null, secret: false},
  }
  const id = await as(deps, 'member', (tx) => proposeItem(tx, committeeId, proposal))
  await as(deps, 'secretary', (tx) => refuseOffer(tx, id, {reason: offersText.succession.rejection, version: 1}))

  const visit = await deps.db.selectFrom('oversightVisit').select(['id', 'projectId']).executeTakeFirstOrThrow()
  const remark = {memberId: null, text: offersText.visitRemark, pictures: []}
  await as(deps, 'member', (tx) => addRemark(tx, visit.projectId, visit.id, remark))
}
