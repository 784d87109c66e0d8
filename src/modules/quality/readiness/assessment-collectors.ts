// What the assessments of the unit's quality show.
import {addMonths, addYears, type Day} from '#thai'
import {selfKind} from '../assessment/assessment.ts'
import {type Collector, type Grounds, needed, type Sight} from './collector.ts'

/** The last self-assessment, or the last external one, that was completed by the day. */
function lastOf({assessments, conduct: {day}}: Grounds, self: boolean) {
  const done = assessments.filter(({kind, completedOn}) => (kind === selfKind) === self && (completedOn ?? '9') <= day)
  return done.toSorted((one, other) => ((one.completedOn ?? '') < (other.completedOn ?? '') ? -1 : 1)).slice(-1)
}

const until = (grounds: Grounds, on: Day | null, months: number | null): boolean | null =>
  months === null ? null : (on ?? '9') <= grounds.conduct.day && grounds.conduct.day <= addMonths(on ?? '', months)

export const assessmentCollectors = {
  selfAssessed: (grounds): Sight =>
    needed('assessment', lastOf(grounds, true), ({completedOn}) =>
      until(grounds, completedOn, grounds.numbers.selfAssessmentMonths),
    ),
  assessmentReported: (grounds): Sight =>
    needed('assessment', lastOf(grounds, true), ({reportedOn}) =>
      until(grounds, reportedOn, grounds.numbers.reportedMonths),
    ),
  externallyAssessed: (grounds): Sight =>
    needed('assessment', lastOf(grounds, false), ({completedOn}) =>
      grounds.numbers.externalYears === null
        ? null
        : grounds.conduct.day <= addYears(completedOn ?? '', grounds.numbers.externalYears),
    ),
} as const satisfies Record<string, Collector>
