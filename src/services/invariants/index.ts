// Tells owners about stored records that violate an invariant, such as old data or the effect of a signed paper.
import type {Module} from '#core'
import {replaceStoredViolations} from './violation.store.ts'
import {listViolationTasks, mayCorrectViolations} from './violation.tasks.ts'

export const invariants: Module = {
  name: 'invariants',
  jobs: {'invariants.check-all': replaceStoredViolations},
  tasks: [{concerns: mayCorrectViolations, read: listViolationTasks}],
}
