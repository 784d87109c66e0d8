// Seeds proposed agenda items: two long-overdue findings for the Good Governance Committee, and a member's own
// proposal.
import {type Deps, transact} from '#core'
import {proposeRecordsToCommittee, rejectAgendaOffer} from '#modules/committee/offer/offer.actions.ts'
import {getAgendaProposalKinds} from '#modules/committee/offer/offer.ts'
import {proposeAgendaItem} from '#modules/committee/offer/proposal.actions.ts'
import {addVisitRemark} from '#modules/committee/oversight/remark.actions.ts'
import {answerQuestion, askQuestion} from '#modules/committee/question/question.actions.ts'
import {loadDemoCallerByUsername, runAsAccount} from '../acting.ts'
import {seedHeldMeeting, seedMeetingMinutes, seedNextMeetingNotice} from './meeting.ts'
import {offersText} from './texts/index.ts'

const subject = 'Finding'

export async function seedProposedAgendaItems(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'chief-auditor')
  const overdue =
    (await getAgendaProposalKinds(deps.modules).get(subject)?.offers(deps, caller.ability, {most: 2})) ?? []
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', 'good-governance')
    .executeTakeFirstOrThrow()
  if (overdue.length === 0) return
  const ids = overdue.map(({id}) => id)
  const note = offersText.overdueNote
  await transact(deps, caller, (tx) =>
    proposeRecordsToCommittee(tx, deps, {subject, ids, committeeId: committee.id, note, withFiles: false}),
  )
}

/**
 * Loads the newest confidential proposal for a committee's agenda. Also returns the context for acting as that
 * committee's secretary.
 */
async function secretMatter(deps: Deps) {
  const caller = await loadDemoCallerByUsername(deps, 'secretary')
  const waiting = deps.db.selectFrom('agendaOffer').selectAll().where('subject', '<>', subject).orderBy('id', 'desc')
  const offer = await waiting.executeTakeFirstOrThrow()
  return {house: {deps, caller, committeeId: offer.committeeId}, matter: {title: offer.title, offer}}
}

/** Holds a meeting today that passes `resolution` on the pending confidential item. */
export async function seedConfidentialItemResolution(deps: Deps, resolution: string): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  const today = deps.clock.today()
  const meetings = deps.db.selectFrom('meeting').selectAll().where('committeeId', '=', house.committeeId)
  const next = await meetings.where('heldOn', '>', today).orderBy('heldOn').executeTakeFirstOrThrow()
  await seedHeldMeeting(house, today, [{...matter, vote: {text: resolution}}], 'มห 0017/ว 2874')
  await seedMeetingMinutes(
    deps,
    house.caller,
    await meetings.where('heldOn', '=', today).executeTakeFirstOrThrow(),
    next,
  )
}

/**
 * Seeds the civil service sub-commission's next meeting. Call this after seeding the disciplinary cases. Otherwise the
 * cases' past events would be shown as changes made after the meeting notice was sent.
 */
export async function seedNextMeeting(deps: Deps): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  await seedNextMeetingNotice(house, [matter])
  await memberActsDemo(deps, house.committeeId)
}

/**
 * Seeds the example member's contributions: two questions for the next meeting, a proposal, and a remark on a site
 * visit.
 */
async function memberActsDemo(deps: Deps, committeeId: string): Promise<void> {
  const item = await deps.db
    .selectFrom('agendaItem')
    .select(['id', 'meetingId'])
    .where('committeeId', '=', committeeId)
    .where('state', '=', 'waiting')
    .where('kind', '=', 'guideline')
    .executeTakeFirstOrThrow()
  const ask = (text: string) =>
    runAsAccount(deps, 'member', (tx) => askQuestion(tx, item, {text, memberId: null, askedOn: null}))
  const first = await ask(offersText.questions.changes)
  const answer = {answer: offersText.questions.changesAnswer, answeredOn: deps.clock.today(), version: 1}
  await runAsAccount(deps, 'secretary', (tx) => answerQuestion(tx, item, first, answer))
  await ask(offersText.questions.transfers)

  const proposal = {
    title: offersText.succession.title,
    background: offersText.succession.background,
    proposal: offersText.succession.proposal,
    ...{memberId: null, proposedOn: null, parties: null, secret: false},
  }
  const id = await runAsAccount(deps, 'member', (tx) => proposeAgendaItem(tx, committeeId, proposal))
  await runAsAccount(deps, 'secretary', (tx) =>
    rejectAgendaOffer(tx, id, {reason: offersText.succession.rejection, version: 1}),
  )

  const visit = await deps.db.selectFrom('oversightVisit').select(['id', 'projectId']).executeTakeFirstOrThrow()
  const remark = {memberId: null, text: offersText.visitRemark, pictures: []}
  await runAsAccount(deps, 'member', (tx) => addVisitRemark(tx, visit.projectId, visit.id, remark))
}
