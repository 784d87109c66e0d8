import {defineStepKind, possibleStepIf} from '../step/step.ts'

/** The step for an entry in a docket's case diary. */
export const caseDiaryStep = defineStepKind({
  kind: 'note',
  area: 'docket',
  about: 'docket',
  by: 'inquire',
  when: () => possibleStepIf(true),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  aside: true,
})
