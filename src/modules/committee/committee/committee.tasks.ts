import {rowById} from '#core'
import type {RuleSubject} from '#core/rules'
import {buildSummaryTask, type TaskItem, type TaskLoader} from '#services/tasks'
import type {Day} from '#thai'
import {editableCommittees} from './committee.store.ts'
import {committeePath, committeesPath, seatReplacementPath} from './committee.ts'
import {listCommitteeSeats} from './member.store.ts'
import {listCommitteeWarnings} from './read-committee.ts'
import {type SeatTerm, seatVacancyDeadlineRuleId, subcommitteeRenewalRuleId} from './seat-status.ts'

type Committee = {id: string; name: string}

const describeVacancy = ({id, name}: Committee, seat: SeatTerm, day: Day): TaskItem => ({
  about: {key: 'committee.tileVacancy', values: {name, day}},
  form: seatReplacementPath(committeePath(id), seat),
})

const describeTermEnd = ({id, name}: Committee, day: Day): TaskItem => ({
  about: {key: 'committee.tileTerm', values: {name, day}},
  form: committeePath(id),
})

/** Words the legal deadline for filling a vacancy, or for appointing new members after a term. */
export const wordSeatDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId, occurrence}, {db}) => {
  const committee = await rowById(db, 'committee', subjectId)
  if (!committee) return {}
  const task = {label: {key: 'committee.tile'}, href: committeePath(subjectId)}
  if (ruleId === subcommitteeRenewalRuleId) return {...task, ...describeTermEnd(committee, occurrence)}
  const seats = ruleId === seatVacancyDeadlineRuleId ? await listCommitteeSeats(db, [subjectId]) : []
  const seat = seats.find(({id}) => id === occurrence)
  return seat?.endedOn ? {...task, ...describeVacancy(committee, seat, seat.endedOn)} : {}
}

/** Builds the secretary's task for terms that are about to end, and for vacant seats without a legal deadline. */
export const committeeTasks: TaskLoader = async (deps, {ability}) => {
  const all = await listCommitteeWarnings(deps, await editableCommittees(deps.db, ability), deps.clock.today())
  const warnings = all.filter(({about, dueOn}) => about === 'term-ends' || dueOn === null)
  const [dueOn = null] = warnings.flatMap((warning) => warning.dueOn ?? []).sort()
  const items = warnings.map((warning) => ({
    ...(warning.about === 'vacancy'
      ? describeVacancy(warning.committee, warning.seat, warning.since)
      : describeTermEnd(warning.committee, warning.on)),
    dueOn: warning.dueOn,
  }))
  return buildSummaryTask('committee.tile', items.length, committeesPath, {
    about: {key: 'committee.tileAbout'},
    dueOn,
    items,
  })
}
