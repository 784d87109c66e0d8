// The appraisal rounds of the example province: last year's, whose results are in the files, and those under way.
import type {Deps} from '#core'
import {meetingsHeld} from '#modules/committee'
import {tellResults} from '#modules/performance/appraisal/appraisal.actions.ts'
import {makeForms} from '#modules/performance/appraisal/forms.actions.ts'
import type {AppraisalRoundTable} from '#modules/performance/appraisal/tables.ts'
import {publishHonours} from '#modules/performance/calibration/honours/index.ts'
import {remind} from '#modules/performance/calibration/progress/index.ts'
import {nameCommittee, recordOpinion, screeningKind} from '#modules/performance/calibration/screening/index.ts'
import {announceRound, makeRounds, proposeRound} from '#modules/performance/round/round.actions.ts'
import {rounds, roundsOfUnit} from '#modules/performance/round/round.store.ts'
import {sign} from '#services/approvals'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {as, callerNamed, hasCome, onDay} from '../acting.ts'
import {acknowledged, agreedBy, assessedThemselves, reviewed, scoredBy} from './calibration-people.ts'
import {appraisalsText as text} from './texts/index.ts'

export async function demo(deps: Deps): Promise<void> {
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const year = fiscalYearOf(deps.clock.today())
  for (const fiscalYear of [year - 1, year])
    await as(onDay(deps, addDays(fiscalYearStart(fiscalYear), -20)), 'hr-head', (tx) =>
      makeRounds(tx, {unitId, fiscalYear}),
    )
  const rounds = (await roundsOfUnit(deps.db, unitId)).filter(({startsOn}) => startsOn <= deps.clock.today())
  for (const round of rounds) await announced(deps, round)
  const today = deps.clock.today()
  for (const round of rounds.toReversed()) await (round.endsOn < today ? finished : underWay)(deps, round)
}

/** The governor decides the announcement, and it is published a few days before the round begins. */
async function announced(deps: Deps, {id, startsOn, fiscalYear, number}: AppraisalRoundTable): Promise<void> {
  const approvalRequestId = await as(onDay(deps, addDays(startsOn, -12)), 'hr-head', (tx) =>
    proposeRound(tx, deps, id, {route: 'governor', note: null}),
  )
  const decided = onDay(deps, addDays(startsOn, -8))
  await as(decided, 'governor', (tx) =>
    sign(tx, decided, approvalRequestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
  )
  const announcedOn = addDays(startsOn, -6)
  await as(onDay(deps, announcedOn), 'hr-head', async (tx) => {
    const version = (await rounds.locked(tx, id, null)).version
    await announceRound(tx, deps, id, {announcedOn, announcementNumber: `${number + 30}/${fiscalYear - 1}`, version})
  })
}

async function opened(deps: Deps, {id, startsOn}: AppraisalRoundTable): Promise<void> {
  const then = onDay(deps, addDays(startsOn, 4))
  const caller = await callerNamed(then, 'hr-head')
  const {signal} = new AbortController()
  await makeForms(then, {id: '', payload: {roundId: id}, caller, signal, progress() {}, async conclude() {}})
}

const reviewedAfter = 9

/**
 * Seeds a round that has ended, with every step whose date has arrived. Results are released in the fourth week after
 * the round's end.
 */
async function finished(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  await opened(deps, round)
  await agreedBy(onDay(deps, addDays(round.startsOn, 20)), round)
  const toldOn = addDays(round.endsOn, 24)
  const steps: [Day, (then: Deps) => Promise<unknown>][] = [
    [addDays(round.endsOn, 1), (then) => assessedThemselves(then, round)],
    [addDays(round.endsOn, 5), (then) => scoredBy(then, round)],
    [addDays(round.endsOn, reviewedAfter), (then) => reviewed(then, round)],
    [addDays(toldOn, -1), () => screenedDemo(deps, round, toldOn)],
    [toldOn, (then) => as(then, 'hr-head', (tx) => tellResults(tx, round.id))],
    [addDays(toldOn, 1), (then) => published(then, round)],
    [addDays(toldOn, 3), (then) => acknowledged(then, round)],
  ]
  for (const [day, act] of steps) if (hasCome(deps, day)) await act(onDay(deps, day))
}

/** Publishes the names of officials with the upper grades. */
function published(deps: Deps, {id, number, fiscalYear}: AppraisalRoundTable): Promise<unknown> {
  const input = {publishedOn: deps.clock.today(), number: `${number + 60}/${fiscalYear}`, percents: [], version: 0}
  return as(deps, 'hr-head', (tx) => publishHonours(tx, deps, id, input))
}

/** Seeds a round in progress: two appraisers in three have agreed the indicators, and the others have been reminded. */
async function underWay(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  await opened(deps, round)
  const agreedOn = addDays(round.startsOn, 20)
  if (hasCome(deps, agreedOn)) await agreedBy(onDay(deps, agreedOn), round, (at) => at % 3 !== 0)
  const remindedOn = addDays(deps.clock.today(), -6)
  if (remindedOn >= agreedOn) await as(onDay(deps, remindedOn), 'hr-head', (tx) => remind(tx, round.id, 'agree'))
}

/** Records the screening committee's opinion on a finished round. */
async function screenedDemo(deps: Deps, {id, endsOn}: AppraisalRoundTable, toldOn: Day): Promise<void> {
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', screeningKind)
    .executeTakeFirst()
  const meeting =
    committee &&
    (await meetingsHeld(deps.db, committee.id)).find(
      ({heldOn}) => heldOn >= addDays(endsOn, reviewedAfter) && heldOn <= toldOn,
    )
  if (!meeting) return
  const then = onDay(deps, meeting.heldOn)
  await as(then, 'hr-head', (tx) => nameCommittee(tx, id, {committeeId: committee.id, version: 0}))
  const opinion = text.screeningOpinion
  await as(then, 'secretary', (tx) =>
    recordOpinion(tx, id, {meetingId: meeting.id, form: null, unit: null, agrees: true, opinion}),
  )
}
