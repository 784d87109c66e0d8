// The details that each type of docket step stores in addition to its date, letter number and text. Fields that refer
// to a step end in `StepId`.
import type {Penalty} from '#modules/committee'
import type {Day} from '#thai'

type NoDetails = Record<string, never>

export type ScreeningOutcome = 'ours' | 'other-commander' | 'anti-corruption' | 'service' | 'closed'
export type ComplaintReferralRoute = Exclude<ScreeningOutcome, 'ours' | 'closed'>
export type AntiCorruptionFindingSource = 'nacc' | 'nacc-unusual-wealth' | 'pacc'
export type DocumentServiceMethod = 'hand' | 'refused' | 'post' | 'post-abroad'
export type Subcommittee = 'province' | 'department' | 'ministry'
export type SupervisoryBody = 'ministry-subcommittee' | 'ocsc'

/** A person appointed to a preliminary investigation or an inquiry. `key` identifies the member across later orders. */
export type InquiryMember = {
  key: string
  officialId: string | null
  name: string
  post: string
  positionType: string | null
  positionLevel: string | null
  capacity: 'chair' | 'member' | 'secretary'
  qualified: boolean
}

/** An accused's position and agency. */
export type AccusedPosition = Record<
  | 'post'
  | 'agency'
  | 'agencyId'
  | 'personnelType'
  | 'positionType'
  | 'positionLevel'
  | 'administration'
  | 'ministry'
  | 'department',
  string | null
>

export type InquiryOpinion = {
  accusedId: string
  guilt: 'none' | 'minor' | 'serious'
  section: string | null
  penalty: Penalty | null
}

/** An order's effect on the personnel file, as stated in the order. */
export type PersonnelFileEffect = {
  becomes: 'suspended' | 'removed' | 'out' | 'back' | null
  /**
   * The date on which the order takes effect. Null means the date on which it is signed. The special value `month`
   * means the first day of the month in which it is signed.
   */
  from: Day | null
  positionNumber?: string | null
  salaryBy?: number
  returns?: boolean
}

/** The possible ranks of the superior whose act caused a grievance. */
export const grievanceCauses = ['below', 'governor', 'director-general', 'highest'] as const

/** The details of each type of step, keyed by step name. Amounts are in satang. */
export type DocketStepDetails = {
  /**
   * A note in the case diary. An audit event may suggest that someone else has taken over a committee member's account.
   * If this note confirms that the member still controls the account, `admits` holds that event's ID.
   */
  note: {admits?: string}
  /** `sha256` is the hash of a file's original content. The `file` table stores the hash of its encrypted form. */
  evidence: {item?: string; from?: string; files?: {name: string; sha256: string}[]}

  /** The dates on which the Damrongtham centre received the complaint and first notified the complainant. */
  'taken-over': {centreOn?: Day; toldOn?: Day | null}
  added: NoDetails
  told: {what: 'receipt' | 'progress' | 'result'}

  /**
   * `proposedOn`, the date on which the screening is submitted, counts as the date on which the complaint reaches the
   * disciplinary authority.
   */
  screened: {end: ScreeningOutcome; proposedOn: Day; unsigned?: 'evidence' | 'suspicion'}
  'post-stated': {before: AccusedPosition; post: AccusedPosition}
  /** If `accusedIds` is set, only the part of the case about those accused is referred. */
  'sent-on': {to: string; route?: ComplaintReferralRoute; accusedIds?: string[]}
  'hand-over-received': {sentStepId: string; receipt: string | null}
  joined: {docketId: string}
  'grounds-decided': {
    grounds: 'none' | 'minor' | 'serious'
    corruption: boolean
    effect?: PersonnelFileEffect
    orderId?: string | null
  }
  'finding-received': {
    finder: AntiCorruptionFindingSource
    serious: boolean
    corruption: boolean
    section: string | null
  }
  'review-asked': NoDetails
  'review-answered': {stands: boolean}
  manifest: {ground: 'absence' | 'sentence' | 'confession'; absentFrom?: Day; matter?: string}
  'accused-moved': {commander: string; stillOurs: boolean; before?: AccusedPosition; post?: AccusedPosition}
  'accused-left': {how: 'resigned' | 'retired' | 'other'}
  'accused-died': NoDetails

  'fact-finding-ordered': {members: InquiryMember[]}
  'fact-finding-reported': {grounds: boolean}
  'inquiry-ordered': {
    accusedIds: string[]
    serious: boolean
    members: InquiryMember[]
    chairBelowAccused: boolean
    /**
     * The minimum committee size under the law on the order's date. If it is absent, all appointed members are
     * required.
     */
    fewest?: number
    /** The accusation as worded in the order, which the accused may read. */
    matter?: string
    /**
     * Set if the officer confirmed that the committee's chair does not rank below the accused. Confirmation is needed
     * when their positions are of different types.
     */
    rankConfirmed?: boolean
    /**
     * Set if the appointment order was already signed on paper. Such an order is recorded even if the committee's
     * membership breaks the rules.
     */
    asSigned?: true
    /** Set if the officer stated that no member is qualified in law or discipline. */
    noneQualified?: true
    /**
     * If another disciplinary authority appoints the inquiry committee jointly with the governor, this is that person's
     * job title.
     */
    together?: string
  }
  'members-changed': {
    members: InquiryMember[]
    chairBelowAccused: boolean
    rankConfirmed?: boolean
    asSigned?: true
    noneQualified?: true
  }
  'chair-informed': NoDetails
  /**
   * The step's date is the date of delivery or posting. `knownOn` is the date on which the accused is deemed served.
   */
  'order-served': {way: DocumentServiceMethod; knownOn: Day}
  /**
   * An objection to a member of the inquiry committee. If it is not decided by `decideBy`, that member is removed from
   * the committee on the next day.
   */
  objection: {memberKey: string; ground: string; decideBy: Day; late?: boolean}
  'objection-answered': {objectionStepId: string}
  'objection-decided': {objectionStepId: string; upheld: boolean}
  'member-out': {memberKey: string; why: 'undecided' | 'kin' | 'left' | 'other'; objectionStepId: string | null}
  /**
   * `reportBy` is set at a serious inquiry's first meeting. It is the last date on which the inquiry may be open
   * without reporting the delay.
   */
  meeting: {purpose: 'first' | 'questioning' | 'charge' | 'opinion'; present: string[]; reportBy?: Day}
  /** A witness's or accused's statement. An accused's statement is recorded as a step about that accused. */
  statement: {
    of: 'accused' | 'witness'
    accusedId?: string
    witness?: {name: string; post: string | null; address: string | null}
    present?: string[]
  }
  charged: {section: string; act?: string; answerDays?: number}
  'charge-served': {way: DocumentServiceMethod; knownOn: Day; answerBy?: Day}
  heard: {answer: 'denies' | 'admits' | 'waived'}
  extended: {of: 'inquiry' | 'decision'; days: number; accusedIds?: string[]}
  'delay-reported': {accusedIds?: string[]}
  'nacc-told': {accusedIds?: string[]}
  'inquiry-reported': {accusedIds: string[]; opinions: InquiryOpinion[]}
  /** The same committee is to inquire further and report again. */
  'inquiry-resumed': {accusedIds: string[]}

  /**
   * `decidedOutside` means that the province's sub-commission (อ.ก.พ.) has already decided the case outside Mukda, so
   * it is put on no agenda.
   */
  'sent-to-committee': {to: Subcommittee; decidedOutside?: true}
  /**
   * The sub-commission's answer to a referred case. `late` means that the docket was no longer waiting for this answer,
   * so the answer does not change the docket's status.
   */
  'committee-answered': {
    sentStepId: string
    outcome: 'carried' | 'lost' | 'noted' | 'withdrawn' | 'refused'
    resolutionId: string | null
    late: boolean
  }
  resolved: {by: Subcommittee; resolutionId: string | null; guilt: InquiryOpinion['guilt']; penalty: Penalty | null}

  /**
   * `removed` means temporary removal pending inquiry (ให้ออกจากราชการไว้ก่อน) instead of suspension. `orderId` refers
   * to the order in the personnel register.
   */
  suspended: {orderId: string | null; removed?: boolean; effect?: PersonnelFileEffect}
  'suspension-reviewed': {stillNeeded: boolean}
  'brought-back': {backOn: Day; orderId: string | null; effect?: PersonnelFileEffect}
  /** The case against the accused ends without a penalty. */
  discharged: {
    outcome: 'no-guilt' | 'remitted'
    way?: 'no-guilt' | 'pledge' | 'warning' | 'left' | 'lapsed'
    orderId?: string | null
    effect?: PersonnelFileEffect
  }
  'penalty-ordered': {
    penalty: Penalty
    serious: boolean
    section: string
    salary: number | null
    /**
     * The rate, duration and monthly amount of a salary deduction. A salary reduction uses these fields too, without a
     * duration.
     */
    cutPercent: number | null
    cutMonths: number | null
    cutAMonth: number | null
    replacesStepId: string | null
    orderId: string | null
    /** The salary reduction was recorded from paper, and the personnel register already showed the reduced salary. */
    alreadyReduced?: true
    leniency?: 'slight' | 'mitigated'
    /** For a penalty that was lowered, the date of the original order, from which the new penalty applies. */
    since?: Day
    effect?: PersonnelFileEffect
  }
  'penalty-served': {way: DocumentServiceMethod; knownOn: Day}
  'payer-told': {to: string}
  'penalty-cancelled': {penaltyStepId: string; orderId: string | null; effect?: PersonnelFileEffect}
  'reported-up': {to: SupervisoryBody}
  /**
   * A higher authority's response to a reported decision. `changes` means that it overrides the decision: `penalty` is
   * then the new penalty, and without one the existing penalty is cancelled.
   */
  'superior-answered': {changes: boolean; penalty?: Penalty | null; anew?: boolean}
  appealed: {lastOn?: Day | null; late?: boolean}
  'appeal-extended': NoDetails
  'appeal-decided': {
    outcome: 'upheld' | 'reduced' | 'increased' | 'quashed' | 'quashed-procedure'
    by?: 'commission' | 'court'
    penalty?: Penalty | null
  }
  anew: {serious: boolean}
  'grievance-filed': {
    causeKnownOn: Day
    cause?: (typeof grievanceCauses)[number]
    aggrieved?: {officialId: string; name: string}
    lastOn?: Day | null
    late?: boolean
  }
  'grievance-sent': {to: string}
  'grievance-decided': {outcome: 'upheld' | 'dismissed' | 'late' | 'withdrawn'}
  closed: NoDetails
  /**
   * The whole docket was entered by mistake. `stepIds` lists the steps withdrawn with it, which earlier releases did
   * not record.
   */
  'entry-withdrawn': {stepIds?: string[]}

  /**
   * A step that amends the document of the step `paperStepId`. If that document is an order that is kept after the
   * docket is destroyed, `outlives` is true, and the amendment is kept too.
   */
  amended: {paperStepId: string; outlives: boolean}
  /** `stepIds` lists the revoked step and the steps that depend on it. */
  revoked: {stepIds: string[]; outlives: boolean}
}

export type DocketStepName = keyof DocketStepDetails
