import {possible, stepKind} from '../step/step.ts'

/** The daily log. */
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
