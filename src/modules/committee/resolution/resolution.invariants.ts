import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {loadResolutionDates} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'

type State = {
  resolvedOn: Day
  tasks?: readonly {id?: string; doneOn?: Day | null | undefined; dueOn?: Day | null | undefined}[]
  letters?: readonly {id?: string; sentOn?: Day | null | undefined}[]
}

/** A resolution's tasks are done, and its letters are sent, between the resolution and today. Nothing is due before it. */
export const resolutionDateOrder = defineInvariant({
  name: 'committee.resolution',
  record: resolutionSubject,
  table: 'resolution',
  correctedBy: 'edit',
  load: loadResolutionDates,
  check({resolvedOn, tasks = [], letters = []}: State, today) {
    function checkDate(
      key: string,
      day: Day | null | undefined,
      field: string[],
      early: string,
      late: string,
    ): Violation[] {
      if (day && day > today) return [{key, field, message: {key: late}}]
      return day && day < resolvedOn ? [{key, field, message: {key: early, values: {day: resolvedOn}}}] : []
    }
    // The form that corrects the date of a meeting from paper calls it `doneOn` too.
    return [
      ...tasks.flatMap(({id = '', doneOn}) =>
        checkDate(id, doneOn, ['doneOn'], 'assignment.problem.beforeMeeting', 'resolutions.problem.notYet'),
      ),
      ...tasks
        .filter(({dueOn}) => dueOn && dueOn < resolvedOn)
        .map(({id: key = ''}) => ({
          key,
          field: ['dueOn', 'doneOn'],
          message: {key: 'resolution.problem.dueBefore', values: {day: resolvedOn}},
        })),
      ...letters.flatMap(({id = '', sentOn}) =>
        checkDate(
          id,
          sentOn,
          ['sentOn', 'doneOn'],
          'resolutionLetter.problem.beforeIt',
          'resolutionLetter.problem.notYet',
        ),
      ),
    ]
  },
})
