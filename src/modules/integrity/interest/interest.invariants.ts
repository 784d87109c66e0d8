import {defineInvariant, listStepsOutOfOrder} from '#core'
import type {Day} from '#thai'
import {postChangeSubject} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

type StepDate = 'declaredOn' | 'naccToldOn'
type PostChangeDates = Pick<PostChangeTable, 'state' | 'orderedOn'> & {[Name in StepDate]?: Day | null | undefined}

/** An official declares interests, and the NACC is notified, on or after the date of the order that moved the official. */
export const postChangeDateOrder = defineInvariant({
  name: 'integrity.post-change',
  record: postChangeSubject,
  table: 'postChange',
  correctedBy: 'correct',
  // This event copies the date of a corrected order, whose editor cannot change the other dates in the same form.
  revealedBy: ['integrity.postChange.changed'],
  check: (change: PostChangeDates) =>
    (change.state === 'void' ? [] : (['declaredOn', 'naccToldOn'] as const)).flatMap((name) =>
      listStepsOutOfOrder(
        {day: change.orderedOn, label: 'postChange.field.orderedOn', fields: []},
        {day: change[name], label: `postChange.field.${name}`, fields: [name]},
      ),
    ),
})
