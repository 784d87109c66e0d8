// What stands on the page of a matter beside its text and notes, in this order.

import {concernSection} from './concern/concern.page.ts'
import {consumerSection} from './consumer/consumer.page.ts'
import {petitionerSection, relatedSection} from './desk/desk.sections.ts'
import {visitSection} from './field/visit.page.ts'
import {linkSection} from './link/link.section.ts'
import type {Section} from './matter/section.ts'
import {outingSection} from './mobile/outing.page.ts'
import {outsideSection} from './outside/outside.page.ts'
import {sortingSection} from './sorting/sorting.ts'
import {tellingSection} from './telling/telling.page.ts'

export const sections: Section[] = [
  // desk
  petitionerSection,
  relatedSection,
  concernSection,
  // sorting and telling
  sortingSection,
  tellingSection,
  // service link
  linkSection,
  // consumers
  consumerSection,
  // in the field
  visitSection,
  outingSection,
  // other systems
  outsideSection,
]
