import type {Json} from '#lib'
import type {Day} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import type {LineProblem, OrderAction, OrderKind, OrderOrigin, OrderState} from './order.ts'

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
  /** Whose power the order uses, one of `orderPowers`; null if not known. */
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
  /** The round of salary increases that worked out its lines. */
  salaryRoundId: string | null
  /** What that round says about it as a whole, as JSON: see `IncreaseTerms`. */
  terms?: string | null
  /** The order whose request decides this one too; for that order, its own id. */
  folderId?: string | null
  secret: number
  issued: number
  state: OrderState
  /** The problems that kept it from being applied on its day, as JSON. */
  heldUp: Json<LineProblem[]> | null
  decisionId: string | null
  appliedAt: string | null
  recordedBy: string | null
  recordedByName: string
  recordedAt: string
  version: number
}

/**
 * One official in an order. The dated rows that it writes have the line's own id, and the row that ends them has
 * `backId`, as has the row for a newcomer's time before his move in.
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
  /** Where the official belongs afterwards, if the register of posts does not say it. */
  toDepartment: string | null
  toRegisterKeeper: string | null
  toPayer: string | null
  /** Where he goes by a move out, or comes from by a move in. */
  otherOffice?: string | null
  /** In satang a month. */
  toSalary: number | null
  untilOn: Day | null
  /** Here and below, null means not known. */
  consent: number | null
  /** The administration of the new post, if the register of posts does not say it. */
  administration: string | null
  /** Whether the new level is lower, if the types differ and their levels cannot be ranked. */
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
  /** His post and salary on the day before, as they are printed. JSON: see `eve.store.ts`. */
  eve?: string | null
  /** Former values that no dated row holds, as JSON. */
  heldBefore: Json<Partial<OfficialRow>> | null
  appliedAt: string | null
}
