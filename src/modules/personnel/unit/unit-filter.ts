import type {Filtered} from '#web'
import type {Directory} from './unit-directory.ts'

/** The filter of a list by unit, which includes everything that belongs to it. */
export const unitFilter = (directory: Directory): Filtered => ({
  name: 'unit',
  label: 'personnel.official.unit',
  options: [...directory.values()].filter((each) => each.closedOn === null).map(({id, label}) => ({value: id, label})),
})
