import type {Json} from '#lib'
import type {Day} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import type {OrderAction, OrderKind, OrderLineProblems, OrderOrigin, OrderState} from './order.ts'

declare module '#core' {
  interface Database {
    personnelOrder: OrderTable
    personnelOrderLine: OrderLineTable
  }
}

export type OrderTable = {
  id: string
  kind: OrderKind
  origin: OrderOrigin
  /** The province that the people in the order belong to. */
  unitId: string
  issuer: string
  /** The authority under which the order is issued, one of `orderAuthorities`, or null if unknown. */
  orderedBy: string | null
  number: string | null
  numberYear: number | null
  subject: string
  orderedOn: Day | null
  signedByName: string | null
  signedByPost: string | null
  effectiveOn: Day
  /** The reason for the order, which is its first paragraph. */
  preamble?: string | null
  /** The delegation or law that the order cites as its basis. */
  cites: string | null
  /** Whether the order cites a delegation of this power; null if not known. */
  delegationCited: number | null
  /** The committee resolution that the order follows, and how the order cites it. */
  resolutionId: string | null
  resolutionCited: string | null
  correctsOrderId: string | null
  /** The salary round that calculated this order's entries. */
  salaryRoundId: string | null
  /** The salary round's pool and budget details for this order, as JSON. See `IncreaseTerms`. */
  terms?: string | null
  /** The id of the lead order, whose approval request also decides this order. The lead order stores its own id. */
  folderId?: string | null
  secret: number
  issued: number
  state: OrderState
  /** The problems that prevented the order from being applied on its effective date, as JSON. */
  heldUp: Json<OrderLineProblems[]> | null
  decisionId: string | null
  appliedAt: string | null
  recordedBy: string | null
  recordedByName: string
  recordedAt: string
  version: number
}

/**
 * An order entry, which concerns one official. The dated rows that it writes use the entry's `id`. `backId` is the id
 * of the rows that end a secondment, or of the status row for a newcomer's time before moving in.
 */
export type OrderLineTable = {
  id: string
  backId: string
  orderId: string
  place: number
  officialId: string
  action: OrderAction
  toUnitId: string | null
  toPositionId: string | null
  toPositionNumber: string | null
  toPositionTitle: string | null
  toPositionType: string | null
  toPositionLevel: string | null
  /** The official's new department, if the position register does not supply it. */
  toDepartment: string | null
  toRegisterKeeper: string | null
  toPayer: string | null
  /** The office outside the province that the official moves to or comes from. */
  otherOffice?: string | null
  /** The new monthly salary, in satang. */
  toSalary: number | null
  untilOn: Day | null
  /** Whether the official's written consent is on file. Null means unknown, here and in the legal facts below. */
  consent: number | null
  /** The administration of the new post, if the register of posts does not say it. */
  administration: string | null
  /**
   * HR's answer to whether the new level is lower than the old one. It is needed when the position type changes,
   * because levels of different types cannot be compared automatically.
   */
  lowerLevel: number | null
  /**
   * For a resignation: the day the letter arrived, for how many days it was held back, and whether the reason is an
   * election or a political office.
   */
  submittedOn: Day | null
  heldDays: number | null
  politicalOrElection: number | null
  /** Details that only this kind of line has, as JSON; see `acting.ts` and `renewal.ts`. */
  details: string | null
  /**
   * The official's position and salary on the day before the order, frozen for printing as JSON. See
   * `values-before.store.ts`.
   */
  eve?: string | null
  /**
   * Previous values that have no dated row, such as the start of probation, as JSON. They are restored if the order is
   * undone.
   */
  heldBefore: Json<Partial<OfficialRow>> | null
  appliedAt: string | null
}
