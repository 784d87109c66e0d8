// Types for disciplinary orders. These orders are drafted and signed in a secret case file, and appear in the personnel
// register only once they are issued.
import type {Translate} from '#core'
import {type Message, readJson} from '#lib'
import type {Day} from '#thai'
import type {DisciplineAction, DisciplineKind} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

/** A salary deduction: `aMonth` satang withheld for a number of months. The salary rate stays unchanged. */
type SalaryDeduction = {aMonth: number; months: number}

/** The input for applying a disciplinary order to an official's personnel file. */
export type DisciplinaryOrderInput = {
  kind: DisciplineKind
  officialId: string
  orderedOn: Day
  effectiveOn: Day
  /**
   * The official's status after the order. `back` returns the official to work, but only from a suspension or from a
   * status caused by an order listed in `earlier`.
   */
  becomes: 'suspended' | 'removed' | 'out' | 'back' | null
  /** The ids of the earlier orders in the same disciplinary case. */
  earlier: readonly string[]
  /** The new position number, if the official returns to a different position. */
  positionNumber?: string | null
  /** The amount added to the official's salary, in satang. */
  salaryBy?: number
  cut?: SalaryDeduction | null
  /** Whether the order was signed outside Mukda, in which case the personnel file may already show the suspension. */
  fromPaper?: boolean
}

/** The effects that a disciplinary order would have on the current personnel file. */
export type DisciplinePlan = {
  action: DisciplineAction
  effectiveOn: Day
  /** The official's salary on the order's date, in satang. */
  salary: number | null
  positionNumber: string | null
  /** Whether the official has left the service for a reason other than an earlier order in this case. */
  hasLeft: boolean
  /** Whether this order returns the official to work. */
  returns: boolean
  problems: {about: 'day' | 'post' | 'file'; message: Message}[]
}

/** Describes the salary deduction in an order entry for the paying office, or returns null if there is none. */
export function describeSalaryDeduction({details}: Pick<OrderLineTable, 'details'>, t: Translate): string | null {
  const {cut} = readJson<{cut?: SalaryDeduction}>(details ?? '{}')
  return cut ? t('order.changeOf.cut', {...cut, total: cut.aMonth * cut.months}) : null
}
