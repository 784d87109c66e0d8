import type {Json} from '#lib'
import type {Day} from '#thai'
import type {StepName} from './details.ts'
import type {Category, Channel, Desk, DocketState} from './docket.ts'

declare module '#core' {
  interface Database {
    docket: DocketTable
    accused: AccusedTable
    docketBar: BarTable
    docketDuty: DutyTable
    docketStep: StepTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

export type DocketTable = Recorded & {
  /** The province. */
  unitId: string
  /** Drawn by chance: a running number would show a gap to whoever may not know of one docket. */
  reference: string
  kind: 'complaint' | 'grievance'
  channel: Channel
  /** The body that sent it, and the number of its letter. Never a complainant. */
  sender: string | null
  letter: string | null
  receivedOn: Day
  anonymous: number
  category: Category
  title: string
  /** Whom it is against, in the complainant's words. */
  against: string | null
  what: string
  whenWhere: string | null
  evidence: string | null
  witnesses: string | null
  /** The office that keeps it; null when it concerns everybody who could. */
  desk: Desk | null
  /** This and the next two follow from the steps. */
  state: DocketState
  /** The day on which the complaint became a case. */
  caseOn: Day | null
  closedOn: Day | null
  joinedToId: string | null
  destroyedOn: Day | null
  version: number
}

/** With post and agency as they were when he was entered. Without `officialId` he is not in the register. */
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
  /** The account that may read the papers served on him. */
  accountId: string | null
  /** He was entered by mistake. */
  removedReason: string | null
}

export type Somebody = {officialId: string | null; accountId: string | null; name: string}

/** Somebody who may not know of a docket, whatever roles and duties he has. */
export type BarTable = Recorded &
  Somebody & {docketId: string; why: 'accused' | 'named' | 'kin' | 'recused'; liftedReason: string | null}

/** A duty opens the docket to one account, not to whichever account is tied to the official later. */
export type DutyTable = Recorded &
  Somebody & {
    docketId: string
    duty: 'officer' | 'investigator' | 'reader'
    /** The number of the order that admits a reader. */
    letter: string | null
    untilOn: Day | null
    /** Since then the account may be in other hands: the duty opens nothing until a keeper admits it again. */
    restedOn: Day | null
    endedOn: Day | null
  }

/** A step that was signed in the program is never changed, apart from the number of its paper. */
export type StepTable = Recorded & {
  docketId: string
  /** Null: it is about the docket as a whole. */
  accusedId: string | null
  kind: StepName
  /** `proposed` waits for a signature; `returned` did not get it. `corrected`: a copy of a step as it was before. */
  state: 'proposed' | 'returned' | 'done' | 'withdrawn' | 'revoked' | 'corrected'
  /** The order in which steps were done. */
  place: number | null
  onDay: Day
  letter: string | null
  words: string | null
  /** JSON: its `Details`, for the program. */
  details: string
  /** JSON: the same for people, as `Said`. */
  said: string
  /** JSON: its form, to begin from if it is returned or corrected. */
  typed: Json<Record<string, unknown>> | null
  /** JSON: its `StepDocument`, and the lines under the signature. One recorded from paper has only the signer. */
  paper: string | null
  signature: string | null
  decisionId: string | null
  withdrawnReason: string | null
}
