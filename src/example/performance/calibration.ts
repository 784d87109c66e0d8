// The appraisal rounds of the example province: last year's, whose results are in the files, and those under way.
import type {Deps} from '#core'
import {listRecentHeldMeetings} from '#modules/committee'
import {releaseAppraisalResults} from '#modules/performance/appraisal/appraisal.actions.ts'
import {createRoundAppraisals} from '#modules/performance/appraisal/forms.actions.ts'
import type {AppraisalRoundTable} from '#modules/performance/appraisal/tables.ts'
import {publishTopRatedOfficials} from '#modules/performance/calibration/honours/index.ts'
import {sendAppraisalReminders} from '#modules/performance/calibration/progress/index.ts'
import {
  assignScreeningCommittee,
  recordScreeningOpinion,
  screeningCommitteeKind,
} from '#modules/performance/calibration/screening/index.ts'
import {announceRound, createAppraisalRounds, proposeRound} from '#modules/performance/round/round.actions.ts'
import {appraisalRounds, listAppraisalRoundsOfUnit} from '#modules/performance/round/round.store.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedDeps, isTodayOrEarlier, loadDemoCallerByUsername, runAsAccount} from '../acting.ts'
import {
  seedAgreedIndicators,
  seedAppraisalReviews,
  seedAppraisalScores,
  seedResultAcknowledgements,
  seedSelfAppraisals,
} from './calibration-people.ts'
import {appraisalsText as text} from './texts/index.ts'

export async function demo(deps: Deps): Promise<void> {
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const year = fiscalYearOf(deps.clock.today())
  for (const fiscalYear of [year - 1, year])
    await runAsAccount(createBackdatedDeps(deps, addDays(fiscalYearStart(fiscalYear), -20)), 'hr-head', (tx) =>
      createAppraisalRounds(tx, {unitId, fiscalYear}),
    )
  const rounds = (await listAppraisalRoundsOfUnit(deps.db, unitId)).filter(
    ({startsOn}) => startsOn <= deps.clock.today(),
  )
  for (const round of rounds) await seedAnnouncement(deps, round)
  const today = deps.clock.today()
  for (const round of rounds.toReversed())
    await (round.endsOn < today ? seedFinishedRound : seedRunningRound)(deps, round)
}

/**
 * Seeds the announcement of an appraisal round. The governor approves the announcement, which is published a few days
 * before the round begins.
 */
async function seedAnnouncement(deps: Deps, {id, startsOn, fiscalYear, number}: AppraisalRoundTable): Promise<void> {
  const approvalRequestId = await runAsAccount(createBackdatedDeps(deps, addDays(startsOn, -12)), 'hr-head', (tx) =>
    proposeRound(tx, deps, id, {route: 'governor', note: null}),
  )
  const decided = createBackdatedDeps(deps, addDays(startsOn, -8))
  await runAsAccount(decided, 'governor', (tx) =>
    signApprovalRequest(tx, decided, approvalRequestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
  )
  const announcedOn = addDays(startsOn, -6)
  await runAsAccount(createBackdatedDeps(deps, announcedOn), 'hr-head', async (tx) => {
    const version = (await appraisalRounds.locked(tx, id, null)).version
    await announceRound(tx, deps, id, {announcedOn, announcementNumber: `${number + 30}/${fiscalYear - 1}`, version})
  })
}

async function createRoundForms(deps: Deps, {id, startsOn}: AppraisalRoundTable): Promise<void> {
  const then = createBackdatedDeps(deps, addDays(startsOn, 4))
  const caller = await loadDemoCallerByUsername(then, 'hr-head')
  const {signal} = new AbortController()
  await createRoundAppraisals(then, {
    id: '',
    payload: {roundId: id},
    caller,
    signal,
    progress() {},
    async conclude() {},
  })
}

const reviewDelayDays = 9

/**
 * Seeds a round that has ended, with every step whose date has arrived. Results are released in the fourth week after
 * the round's end.
 */
async function seedFinishedRound(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  await createRoundForms(deps, round)
  await seedAgreedIndicators(createBackdatedDeps(deps, addDays(round.startsOn, 20)), round)
  const toldOn = addDays(round.endsOn, 24)
  const steps: [Day, (then: Deps) => Promise<unknown>][] = [
    [addDays(round.endsOn, 1), (then) => seedSelfAppraisals(then, round)],
    [addDays(round.endsOn, 5), (then) => seedAppraisalScores(then, round)],
    [addDays(round.endsOn, reviewDelayDays), (then) => seedAppraisalReviews(then, round)],
    [addDays(toldOn, -1), () => seedScreening(deps, round, toldOn)],
    [toldOn, (then) => runAsAccount(then, 'hr-head', (tx) => releaseAppraisalResults(tx, round.id))],
    [addDays(toldOn, 1), (then) => publishTopRatings(then, round)],
    [addDays(toldOn, 3), (then) => seedResultAcknowledgements(then, round)],
  ]
  for (const [day, act] of steps) if (isTodayOrEarlier(deps, day)) await act(createBackdatedDeps(deps, day))
}

/** Publishes the names of officials with the upper grades. */
function publishTopRatings(deps: Deps, {id, number, fiscalYear}: AppraisalRoundTable): Promise<unknown> {
  const input = {publishedOn: deps.clock.today(), number: `${number + 60}/${fiscalYear}`, percents: [], version: 0}
  return runAsAccount(deps, 'hr-head', (tx) => publishTopRatedOfficials(tx, deps, id, input))
}

/** Seeds a round in progress: two appraisers in three have agreed the indicators, and the others have been reminded. */
async function seedRunningRound(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  await createRoundForms(deps, round)
  const agreedOn = addDays(round.startsOn, 20)
  if (isTodayOrEarlier(deps, agreedOn))
    await seedAgreedIndicators(createBackdatedDeps(deps, agreedOn), round, (at) => at % 3 !== 0)
  const remindedOn = addDays(deps.clock.today(), -6)
  if (remindedOn >= agreedOn)
    await runAsAccount(createBackdatedDeps(deps, remindedOn), 'hr-head', (tx) =>
      sendAppraisalReminders(tx, round.id, 'agree'),
    )
}

/** Records the screening committee's opinion on a finished round. */
async function seedScreening(deps: Deps, {id, endsOn}: AppraisalRoundTable, toldOn: Day): Promise<void> {
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', screeningCommitteeKind)
    .executeTakeFirst()
  const meeting =
    committee &&
    (await listRecentHeldMeetings(deps.db, committee.id)).find(
      ({heldOn}) => heldOn >= addDays(endsOn, reviewDelayDays) && heldOn <= toldOn,
    )
  if (!meeting) return
  const then = createBackdatedDeps(deps, meeting.heldOn)
  await runAsAccount(then, 'hr-head', (tx) => assignScreeningCommittee(tx, id, {committeeId: committee.id, version: 0}))
  const opinion = text.screeningOpinion
  await runAsAccount(then, 'secretary', (tx) =>
    recordScreeningOpinion(tx, id, {meetingId: meeting.id, form: null, unit: null, agrees: true, opinion}),
  )
}
