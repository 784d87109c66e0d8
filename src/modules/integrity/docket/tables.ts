import type {Json} from '#lib'
import type {Day} from '#thai'
import type {DocketStepName} from './details.ts'
import type {CaseManagerRole, ComplaintCategory, ComplaintChannel, DocketState} from './docket.ts'

declare module '#core' {
  interface Database {
    docket: DocketTable
    accused: AccusedTable
    docketBar: DocketAccessBarTable
    docketDuty: DocketAssignmentTable
    docketStep: DocketStepTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

export type DocketTable = Recorded & {
  /** The ID of the province. */
  unitId: string
  /**
   * The docket's case number, which is random. With sequential numbers, a user could infer a hidden docket from a gap
   * in the list.
   */
  reference: string
  kind: 'complaint' | 'grievance'
  channel: ComplaintChannel
  /** The body that sent the complaint, and the number of its letter. The sender is never an individual complainant. */
  sender: string | null
  letter: string | null
  receivedOn: Day
  anonymous: number
  category: ComplaintCategory
  title: string
  /** Whom the complaint is against, in the complainant's own words. */
  against: string | null
  what: string
  whenWhere: string | null
  evidence: string | null
  witnesses: string | null
  /** The case manager's role, or null if the docket concerns every possible case manager. */
  desk: CaseManagerRole | null
  /** The docket's state. Like `caseOn` and `closedOn`, it is derived from the steps. */
  state: DocketState
  /** The day on which the complaint became a case. */
  caseOn: Day | null
  closedOn: Day | null
  joinedToId: string | null
  destroyedOn: Day | null
  version: number
}

/**
 * An accused person, with the position and agency as recorded in the docket. `officialId` is null for someone who is
 * not in the personnel register.
 */
export type AccusedTable = Recorded & {
  docketId: string
  officialId: string | null
  name: string
  post: string | null
  personnelType: string | null
  positionType: string | null
  positionLevel: string | null
  agencyId: string | null
  agency: string | null
  ministry: string | null
  department: string | null
  administration: string | null
  /** The accused's account, which may read the documents served on the accused. */
  accountId: string | null
  /** The reason for removal, if the accused was entered by mistake. */
  removedReason: string | null
}

export type PersonReference = {officialId: string | null; accountId: string | null; name: string}

/** An access bar, which hides a docket from a person regardless of their roles and assignments. */
export type DocketAccessBarTable = Recorded &
  PersonReference & {docketId: string; why: 'accused' | 'named' | 'kin' | 'recused'; liftedReason: string | null}

/**
 * An assignment to a docket. It gives access to one specific account, not to an account that is linked to the official
 * later.
 */
export type DocketAssignmentTable = Recorded &
  PersonReference & {
    docketId: string
    duty: 'officer' | 'investigator' | 'reader'
    /** If `duty` is 'reader', the number of the order that allows this person to read the docket. */
    letter: string | null
    untilOn: Day | null
    /**
     * The date on which access was suspended, for example because someone else may control the account. The case
     * manager must confirm the account again.
     */
    restedOn: Day | null
    endedOn: Day | null
  }

/**
 * A step in a docket. A step that was signed through an approval request never changes, except for its document's
 * number.
 */
export type DocketStepTable = Recorded & {
  docketId: string
  /** The accused whom the step is about, or null if it is about the whole docket. */
  accusedId: string | null
  kind: DocketStepName
  /**
   * A `proposed` step awaits a signature, and a `returned` step was not signed. A `corrected` row is a copy of a step
   * from before a correction.
   */
  state: 'proposed' | 'returned' | 'done' | 'withdrawn' | 'revoked' | 'corrected'
  /** The step's position in the order of completion. */
  place: number | null
  onDay: Day
  letter: string | null
  words: string | null
  /** The step's machine-readable `DocketStepDetails`, as JSON. */
  details: string
  /** The step's human-readable `StepSummary`, as JSON. */
  said: string
  /** The submitted form values as JSON, used to prefill the form if the step is returned or corrected. */
  typed: Json<Record<string, unknown>> | null
  /** The step's `StepDocument` as JSON. A step recorded from paper has none. */
  paper: string | null
  /** The signature of the step's approval, or of the paper from which it was recorded. */
  signatureId: string | null
  decisionId: string | null
  withdrawnReason: string | null
}

/** A step with the name of the person who signed it, if anyone did. */
export type DocketStepWithSigner = DocketStepTable & {signer: string | null}
