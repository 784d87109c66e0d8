import {defineInvariant, type Violation} from '#core'
import {loadImprovementDates} from './improvement.store.ts'
import {improvementSubject} from './improvement.ts'

type ImprovementDates = Awaited<ReturnType<typeof loadImprovementDates>>[number]

const future = {key: 'improvement.problem.future'}

/** An improvement is verified no earlier than it was done, and is neither planned nor followed up after today. */
export const improvementDateOrder = defineInvariant({
  name: 'quality.improvement',
  record: improvementSubject,
  table: 'improvementAction',
  correctedBy: 'improve',
  load: loadImprovementDates,
  check: ({plannedOn, doneOn, closedOn, followUps}: ImprovementDates, today): Violation[] => [
    ...(plannedOn && plannedOn > today ? [{field: 'plannedOn', message: future}] : []),
    ...followUps.filter(({onDay}) => onDay > today).map(({id}) => ({field: 'onDay', key: id, message: future})),
    ...(doneOn && closedOn && closedOn < doneOn
      ? [{field: 'onDay', message: {key: 'improvement.problem.beforeDone', values: {day: doneOn}}}]
      : []),
  ],
})
