import {possible, stepKind} from '../step/step.ts'

/** The step for an entry in a docket's case diary. */
export const note = stepKind({
  kind: 'note',
  area: 'docket',
  about: 'docket',
  by: 'inquire',
  when: () => possible(true),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  aside: true,
})
