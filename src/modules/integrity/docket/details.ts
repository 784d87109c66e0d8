// Every kind of step, with what it holds beside its day, its letter and its words. Ids of steps end in `StepId`.
import type {Penalty} from '#modules/committee'
import type {Day} from '#thai'

type Nothing = Record<string, never>

export type ScreeningEnd = 'ours' | 'other-commander' | 'anti-corruption' | 'service' | 'closed'
export type Route = Exclude<ScreeningEnd, 'ours' | 'closed'>
export type Finder = 'nacc' | 'nacc-unusual-wealth' | 'pacc'
export type Service = 'hand' | 'refused' | 'post' | 'post-abroad'
export type Subcommittee = 'province' | 'department' | 'ministry'
export type Superior = 'ministry-subcommittee' | 'ocsc'

/** Somebody named by an order to find facts or to inquire. `key` stays his through later orders. */
export type Member = {
  key: string
  officialId: string | null
  name: string
  post: string
  positionType: string | null
  positionLevel: string | null
  capacity: 'chair' | 'member' | 'secretary'
  qualified: boolean
}

/** Where an accused serves. */
export type Post = Record<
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

export type Opinion = {
  accusedId: string
  guilt: 'none' | 'minor' | 'serious'
  section: string | null
  penalty: Penalty | null
}

/** What an order does to the personnel file, as its paper says it. */
export type Effect = {
  becomes: 'suspended' | 'removed' | 'out' | 'back' | null
  /** A day; null for that of the signature, `month` for the first of its month. */
  from: Day | null
  positionNumber?: string | null
  salaryBy?: number
  returns?: boolean
}

/** Where the superior stands who caused a grievance. */
export const grievanceCauses = ['below', 'governor', 'director-general', 'highest'] as const

/** Money is in satang. */
export type Details = {
  /** `admits`: the event in which a committee member's account may have changed hands, and did not. */
  note: {admits?: string}
  /** `sha256` is of a file's own content; the table of files has that of its sealed form. */
  evidence: {item?: string; from?: string; files?: {name: string; sha256: string}[]}

  /** When the centre received it, and when it first told the complainant. */
  'taken-over': {centreOn?: Day; toldOn?: Day | null}
  added: Nothing
  told: {what: 'receipt' | 'progress' | 'result'}

  /** The day on which it is proposed is the day on which the matter reaches the commander. */
  screened: {end: ScreeningEnd; proposedOn: Day; unsigned?: 'evidence' | 'suspicion'}
  'post-stated': {before: Post; post: Post}
  /** `accusedIds`: only their part is sent. */
  'sent-on': {to: string; route?: Route; accusedIds?: string[]}
  'hand-over-received': {sentStepId: string; receipt: string | null}
  joined: {docketId: string}
  'grounds-decided': {
    grounds: 'none' | 'minor' | 'serious'
    corruption: boolean
    effect?: Effect
    orderId?: string | null
  }
  'finding-received': {finder: Finder; serious: boolean; corruption: boolean; section: string | null}
  'review-asked': Nothing
  'review-answered': {stands: boolean}
  manifest: {ground: 'absence' | 'sentence' | 'confession'; absentFrom?: Day; matter?: string}
  'accused-moved': {commander: string; stillOurs: boolean; before?: Post; post?: Post}
  'accused-left': {how: 'resigned' | 'retired' | 'other'}
  'accused-died': Nothing

  'fact-finding-ordered': {members: Member[]}
  'fact-finding-reported': {grounds: boolean}
  'inquiry-ordered': {
    accusedIds: string[]
    serious: boolean
    members: Member[]
    chairBelowAccused: boolean
    /** The smallest committee that the law allowed on its day; without it, all who were appointed are needed. */
    fewest?: number
    /** What he is accused of, in the words of the order, which he may read. */
    matter?: string
    /** The officer compared posts of different types. */
    rankConfirmed?: boolean
    /** The order was signed on paper, and is recorded even if the committee is wrongly composed. */
    asSigned?: true
    /** The post of the commander who appoints it together with the governor. */
    together?: string
  }
  'members-changed': {members: Member[]; chairBelowAccused: boolean; rankConfirmed?: boolean; asSigned?: true}
  'chair-informed': Nothing
  /** The step's day is that of handing over or posting; `knownOn` is when he counts as knowing. */
  'order-served': {way: Service; knownOn: Day}
  /** `decideBy`: the last day for the decision; on the next the member is out. */
  objection: {memberKey: string; ground: string; decideBy: Day; late?: boolean}
  'objection-answered': {objectionStepId: string}
  'objection-decided': {objectionStepId: string; upheld: boolean}
  'member-out': {memberKey: string; why: 'undecided' | 'kin' | 'left' | 'other'; objectionStepId: string | null}
  /** `reportBy`, of a serious inquiry's first: the last day on which it may be open without a report upward. */
  meeting: {purpose: 'first' | 'questioning' | 'charge' | 'opinion'; present: string[]; reportBy?: Day}
  /** That of an accused is a step about him. */
  statement: {
    of: 'accused' | 'witness'
    accusedId?: string
    witness?: {name: string; post: string | null; address: string | null}
    present?: string[]
  }
  charged: {section: string; act?: string; answerDays?: number}
  'charge-served': {way: Service; knownOn: Day; answerBy?: Day}
  heard: {answer: 'denies' | 'admits' | 'waived'}
  extended: {of: 'inquiry' | 'decision'; days: number; accusedIds?: string[]}
  'delay-reported': {accusedIds?: string[]}
  'nacc-told': {accusedIds?: string[]}
  'inquiry-reported': {accusedIds: string[]; opinions: Opinion[]}
  /** The same committee is to inquire further and report again. */
  'inquiry-resumed': {accusedIds: string[]}

  /** `decidedOutside`: the province's อ.ก.พ. has dealt with it on paper, so it goes on no agenda. */
  'sent-to-committee': {to: Subcommittee; decidedOutside?: true}
  /** `late`: the docket had gone on, and is not moved by it. */
  'committee-answered': {
    sentStepId: string
    outcome: 'carried' | 'lost' | 'noted' | 'withdrawn' | 'refused'
    resolutionId: string | null
    late: boolean
  }
  resolved: {by: Subcommittee; resolutionId: string | null; guilt: Opinion['guilt']; penalty: Penalty | null}

  /** `removed`: ให้ออกจากราชการไว้ก่อน. `orderId` is that of the order in the personnel register. */
  suspended: {orderId: string | null; removed?: boolean; effect?: Effect}
  'suspension-reviewed': {stillNeeded: boolean}
  'brought-back': {backOn: Day; orderId: string | null; effect?: Effect}
  /** An end without a penalty. */
  discharged: {
    outcome: 'no-guilt' | 'remitted'
    way?: 'no-guilt' | 'pledge' | 'warning' | 'left' | 'lapsed'
    orderId?: string | null
    effect?: Effect
  }
  'penalty-ordered': {
    penalty: Penalty
    serious: boolean
    section: string
    salary: number | null
    /** These three also of a reduction, which has no months. */
    cutPercent: number | null
    cutMonths: number | null
    cutAMonth: number | null
    replacesStepId: string | null
    orderId: string | null
    /** A reduction from paper that the salary in the register showed already. */
    alreadyReduced?: true
    leniency?: 'slight' | 'mitigated'
    /** Of a penalty that was lowered: the day of the first order, from which it counts. */
    since?: Day
    effect?: Effect
  }
  'penalty-served': {way: Service; knownOn: Day}
  'payer-told': {to: string}
  'penalty-cancelled': {penaltyStepId: string; orderId: string | null; effect?: Effect}
  'reported-up': {to: Superior}
  /** A change without a `penalty` cancels the one there is. */
  'superior-answered': {changes: boolean; penalty?: Penalty | null; anew?: boolean}
  appealed: {lastOn?: Day | null; late?: boolean}
  'appeal-extended': Nothing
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
  closed: Nothing
  /** The whole docket was entered by mistake. */
  /** `stepIds`: those that were withdrawn with it. Earlier releases did not note them. */
  'entry-withdrawn': {stepIds?: string[]}

  /** `outlives`: it is kept when the docket is destroyed, like the order that it puts right. */
  amended: {paperStepId: string; outlives: boolean}
  /** `stepIds`: the paper, and the steps that rest on it. */
  revoked: {stepIds: string[]; outlives: boolean}
}

export type StepName = keyof Details
