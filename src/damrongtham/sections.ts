// What stands on the page of a matter beside its text and notes, in this order.
import type {Section} from './matter/section.ts'

export const sections: Section[] = [
  // desk
  // sorting and telling
  // service link
  // consumers
  // in the field
  // other systems
]
