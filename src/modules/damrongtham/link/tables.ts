import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    link: ReferralTable
    linkEntry: ReferralEntryTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/**
 * The state of a referral. `returned` is any draft, including a letter that was sent back or recalled. `not-ours` means
 * that the agency returned the referral as outside its remit; it then becomes `passed-on` or `ended`.
 */
export type ReferralState =
  'proposed' | 'returned' | 'sent' | 'answered' | 'not-ours' | 'checked' | 'passed-on' | 'ended'

export type ReferralTable = Recorded & {
  /** The ID of the province. */
  unitId: string
  /**
   * The matter that the referral currently belongs to: either the original matter (`originId`), or the matter to which
   * that was joined.
   */
  matterId: string
  originId: string
  /** The recipient's unit ID, or null for an outside body that is not a registered unit. */
  agencyId: string | null
  agencyName: string
  addressee: string
  /** 1 if the governor has no authority to give orders to the recipient. */
  exempt: number
  /** 1 if the letter is worded as a request instead of an order. */
  asked: number
  title: string
  what: string
  spot: string | null
  /** The officer's description of the physical enclosures. */
  enclosures: string | null
  /** The enclosed files, as a JSON map from each original file's ID to its copy's ID. */
  enclosedFiles: Json<Record<string, string>> | null
  soFar: 'not-yet' | 'told' | 'advised'
  /**
   * Whether the petitioner is disclosed to the agency: not at all (`blank`), by consent (`agreed`), or out of necessity
   * (`needed`).
   */
  informant: 'blank' | 'agreed' | 'needed'
  state: ReferralState
  /**
   * Set to 1 when the referral's matter ends. If the matter is later reopened, referrals with this flag are ignored in
   * deriving the matter's status.
   */
  past: number
  /** 1 if the matter was handed over to HR, which hides the referral. */
  hidden: number
  /** The first date on which the complaints centre could have referred the petition to the agency. */
  readyOn: Day
  year: number | null
  number: number | null
  letter: string | null
  /** The signature of the letter's approval. An imported referral has none. */
  signatureId: string | null
  sentOn: Day | null
  receivedOn: Day | null
  /** The actual or deemed date of receipt, from which the agency's time limit runs. */
  countsFrom: Day | null
  dueOn: Day | null
  /** The date on which the agency first answered or returned the referral. */
  reportedOn: Day | null
  lastNewsOn: Day | null
  /** The number of reminders sent since `lastNewsOn`. */
  reminders: number
  version: number
}

/** The types of referral entry that users record through a form. */
export type ReferralEntryTypeName =
  'receipt' | 'progress' | 'answer' | 'not-ours' | 'accepted' | 'more' | 'reminded' | 'ended' | 'disclosed' | 'revealed'

export type ReferralEntryTable = Recorded & {
  linkId: string
  kind:
    | ReferralEntryTypeName
    | 'reminder'
    | 'moved'
    | 'dissolved'
    | 'matter-ended'
    | 'matter-withdrawn'
    | 'matter-joined'
  onDay: Day
  words: string | null
  /** 1 if the centre recorded the entry from the agency's letter. */
  onPaper: number
  /** For a reminder, its sequence number within the referral. */
  nth: number | null
  /** The number of the agency's letter, or that of a reminder in the register of outgoing letters. */
  letter: string | null
  dueOn: Day | null
  /**
   * The agency that should take over the referred petition. It is either the one suggested by the agency that sent the
   * petition back, or the successor of an agency that has closed.
   */
  agencyId: string | null
  agencyName: string | null
  /** If this row records that the petitioner's identity was revealed, the account of the user who saw it. */
  accountId: string | null
}
