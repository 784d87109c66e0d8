import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {roundSubject} from '../round/round.ts'
import {appraisalResultSubject, appraisalSubject, grievanceSubject} from './appraisal.ts'
import {listAppraisalIdsOfChangedDates, loadAppraisalDates} from './dates.store.ts'

type AppraisalDates = {
  toldOn: Day | null
  acknowledgedOn: Day | null
  /** `isSuperseded` is 1 if the result was taken back or replaced after the grievance was recorded. */
  grievances: {id: string; filedOn: Day; decidedOn: Day | null; isSuperseded: number}[]
}

/** Checks that a step follows the release of a result. The message does not name the step, which may be a grievance. */
export const checkAfterRelease = (toldOn: Day | null, day: Day | null, field: string[]): Violation[] =>
  toldOn && day && day < toldOn
    ? [{field, key: `${toldOn} ${day}`, message: {key: 'appraisal.problem.beforeTold', values: {toldOn, day}}}]
    : []

export const checkNotInFuture = (today: Day, day: Day | null, field: string | string[]): Violation[] =>
  day && day > today ? [{field, message: {key: 'appraisal.problem.notYet'}}] : []

/** A result is released before it is acknowledged or complained about, and a grievance is filed before it is decided. */
export const appraisalDateOrder = defineInvariant({
  name: 'performance.appraisal',
  record: appraisalSubject,
  table: 'appraisal',
  correctedBy: 'edit',
  touchedBy: {hears: [roundSubject, appraisalResultSubject, grievanceSubject], ids: listAppraisalIdsOfChangedDates},
  load: loadAppraisalDates,
  check: ({toldOn, acknowledgedOn, grievances}: AppraisalDates, today) => [
    ...checkNotInFuture(today, acknowledgedOn, 'on'),
    ...checkAfterRelease(toldOn, acknowledgedOn, ['on', 'toldOn', 'doneOn']),
    ...grievances.flatMap(({id, filedOn, decidedOn, isSuperseded}) => [
      ...checkNotInFuture(today, filedOn, 'filedOn'),
      ...checkNotInFuture(today, decidedOn, 'decidedOn'),
      ...checkAfterRelease(Number(isSuperseded) ? null : toldOn, filedOn, ['filedOn', 'toldOn', 'doneOn']),
      ...(decidedOn && decidedOn < filedOn
        ? [{key: id, field: 'decidedOn', message: {key: 'appraisal.problem.beforeFiled', values: {day: filedOn}}}]
        : []),
    ]),
  ],
})
