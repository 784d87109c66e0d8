// Orders of discipline. They are drafted and signed in a secret docket, and come into the register only as issued.
import type {Translate} from '#core'
import {type Message, readJson} from '#lib'
import type {Day} from '#thai'
import type {DisciplineAction, DisciplineKind} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

/** What is withheld from the pay of some months, in satang. It leaves the salary as it is. */
type Cut = {aMonth: number; months: number}

/** What an order of discipline is meant to do. */
export type Discipline = {
  kind: DisciplineKind
  officialId: string
  orderedOn: Day
  effectiveOn: Day
  /** Where he stands afterwards. `back` undoes a suspension, or what one of the `earlier` orders did; nothing else. */
  becomes: 'suspended' | 'removed' | 'out' | 'back' | null
  /** The orders of the same case. */
  earlier: readonly string[]
  /** For whoever comes back to another post than his own. */
  positionNumber?: string | null
  /** What is added to his salary, in satang. */
  salaryBy?: number
  cut?: Cut | null
  /** It was signed outside the program, so the file may show the suspension already. */
  fromPaper?: boolean
}

/** What it would do to the file as it is now. */
export type DisciplinePlan = {
  action: DisciplineAction
  effectiveOn: Day
  /** On the order's day, in satang. */
  salary: number | null
  positionNumber: string | null
  /** He has left service, and not by one of the earlier orders. */
  hasLeft: boolean
  /** He is not at work, and is so again by this order. */
  returns: boolean
  problems: {about: 'day' | 'post' | 'file'; message: Message}[]
}

/** The cut that a line orders, for whoever pays him; null if it orders none. */
export function payText({details}: Pick<OrderLineTable, 'details'>, t: Translate): string | null {
  const {cut} = readJson<{cut?: Cut}>(details ?? '{}')
  return cut ? t('order.changeOf.cut', {...cut, total: cut.aMonth * cut.months}) : null
}
