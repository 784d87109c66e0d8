import type {MandateKind, Office} from '#core'
import type {Json} from '#lib'

declare module '#core' {
  interface Database {
    mandate: MandateTable
  }
}

/**
 * A delegation or acting order. `matters` (document types) and `agencies` are JSON arrays, `unitId` is the unit that
 * `office` belongs to, and `amountLimit` is in satang.
 */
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
  /**
   * The ID of the order issued in Mukda that granted this authority. Null if the order was signed on paper and the
   * mandate was entered afterwards.
   */
  orderId: string | null
  recordedBy: string | null
  recordedByName: string
  recordedAt: string
  awaitsSecond: number
  confirmedBy: string | null
  confirmedByName: string | null
  confirmedAt: string | null
  /** The first date on which the mandate is no longer in force. Documents signed before that date remain valid. */
  endedOn: string | null
  version: number
}
