import {defineStepKind, markStepAsOptionalIf} from '../step/step.ts'

/** The step for an entry in a docket's case diary. */
export const caseDiaryStep = defineStepKind({
  kind: 'note',
  area: 'docket',
  about: 'docket',
  by: 'inquire',
  when: () => markStepAsOptionalIf(true),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  aside: true,
})
