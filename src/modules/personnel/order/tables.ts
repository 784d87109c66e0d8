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

export type CommitteeReview = {
  /** The meetings that last dealt with the order and did not approve it. */
  objections: {outcome: string; committee: string; number: number; year: number}[]
  /** The hashes of the rows that the cited resolution approved, or null if that resolution is about no draft order. */
  approvedRows: string[] | null
  /** The people in the table of a cited resolution that is not a plain approval. */
  proposedNames: string[]
  /** The order's latest resolution, if it is not a plain approval and the order does not cite it. */
  uncitedId: string | null
  cited: {
    id: string
    /** Hashes of the resolution's text: when it was cited or accepted, when the order was last a draft, and now. */
    accepted: string | null
    submitted: string
    current: string
    isDoubtful: boolean
    /** Null if the resolution is secret. Even a secret order has readers who may not read it. */
    text: string | null
  } | null
}

export type OrderTable = {
  id: string
  kind: OrderKind
  origin: OrderOrigin
  /** The province that the people in the order belong to. */
  unitId: string
  issuer: string
  /** The authority under which the order is issued, one of `orderIssuingAuthorities`, or null if unknown. */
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
  /** Whether the order cites the delegation that gives its signer the power to issue it. Null if unknown. */
  delegationCited: number | null
  /** The committee resolution that the order follows, and how the order cites it. */
  resolutionId: string | null
  resolutionCited: string | null
  /** 1 if HR has changed or removed the citation. The draft then no longer chooses its resolution by itself. */
  isCitationChosen?: number | null
  /** What committees decided about the order, for the warnings to HR and the signer. It is derived until the issue. */
  committeeReview?: Json<CommitteeReview> | null
  correctsOrderId: string | null
  /** The salary round that calculated this order's entries. */
  salaryRoundId: string | null
  /** The salary round's pool and budget details for this order, as JSON. See `SalaryIncreaseTerms`. */
  terms?: string | null
  /**
   * Set if several orders were submitted together under one approval request. It is the ID of the order that owns the
   * request. On that order, it equals the order's own ID.
   */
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
 * One line of a personnel order, about one official. The posting, salary and status rows that it adds to the personnel
 * file reuse its `id`. Some lines add further rows, which use `backId`: those for the return from a secondment, or for
 * a newcomer's status before arrival.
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
  /**
   * Whether the official's written consent is on file. Null means unknown, as it does in the other columns that the
   * legal checks read, such as `lowerLevel`.
   */
  consent: number | null
  /**
   * The branch of administration, such as provincial, to which the new position belongs. It is entered here if the
   * position register does not record it.
   */
  administration: string | null
  /**
   * HR's answer to whether the new level is lower than the old one. It is needed when the position type changes,
   * because levels of different types cannot be compared automatically.
   */
  lowerLevel: number | null
  /**
   * These three columns apply to a resignation. `submittedOn` is the date the resignation letter arrived, and
   * `heldDays` is the number of days by which the resignation was postponed. `politicalOrElection` says whether the
   * official resigns to stand for election or take political office.
   */
  submittedOn: Day | null
  heldDays: number | null
  politicalOrElection: number | null
  /** Extra details as JSON, whose shape depends on the type of order line. See `acting.ts` and `renewal.ts`. */
  details: string | null
  /**
   * A JSON snapshot of the official's position and salary on the day before the order, used to print the order. See
   * `values-before.store.ts`.
   */
  eve?: string | null
  /**
   * The official's values before the order, as JSON, for fields that have no history table, such as the start of
   * probation. They are restored if the order is undone. An applied appointment has null here only if an earlier
   * release applied it, which started no probation.
   */
  heldBefore: Json<Partial<OfficialRow>> | null
  appliedAt: string | null
}
