import type {MandateKind, Office} from '#core'
import type {Json} from '#lib'

declare module '#core' {
  interface Database {
    mandate: MandateTable
  }
}

/** `matters` and `agencies` are lists as JSON. `unitId` is the unit whose office is meant. The limit is in satang. */
export type MandateTable = {
  id: string
  kind: MandateKind
  office: Office
  accountId: string
  position: string
  matters: Json<string[]> | null
  amountLimit: number | null
  unitId: string
  agencies: Json<string[]>
  fromDay: string
  toDay: string | null
  orderNumber: string
  orderedOn: string
  /** The order in this system that gave the mandate; null for one entered from paper. */
  orderId: string | null
  recordedBy: string | null
  recordedByName: string
  recordedAt: string
  awaitsSecond: number
  confirmedBy: string | null
  confirmedByName: string | null
  confirmedAt: string | null
  /** From this day on it is no longer in force; what was signed before remains valid. */
  endedOn: string | null
  version: number
}
