// The tables of performance agreements. For the units of values, weights and scores see `decimal.ts`.

import type {Json} from '#lib'
import type {AgreementLevel, AgreementScale} from './framework/framework.ts'

declare module '#core' {
  interface Database {
    agreement: AgreementTable
    indicator: IndicatorTable
    indicatorResult: IndicatorResultTable
    agreementReport: AgreementReportTable
    agreementChange: AgreementChangeTable
    agreementImport: AgreementImportTable
    /**
     * The weight requested when an indicator was cascaded to a lower agreement. The requested targets are those of the
     * parent indicator.
     */
    askedIndicator: {agreementId: string; parentId: string; weight: number}
  }
}

type Recorded = {recordedAt: string; recordedByName: string}

/**
 * An agreement's status. `half-signed` means that only the signature of an external party, which does not use Mukda, is
 * missing.
 */
export type AgreementState = 'draft' | 'proposed' | 'half-signed' | 'signed' | 'cancelled'

/**
 * A performance agreement. `officialId` is the official who makes it, or null if a unit's head makes it for the unit.
 * `scale` and `periods` (months, as JSON) are kept even if the framework changes. `edition` increases with every change
 * that both parties sign.
 */
export type AgreementTable = Recorded & {
  id: string
  framework: string
  level: AgreementLevel
  fiscalYear: number
  unitId: string
  officialId: string | null
  makerName: string
  makerPost: string
  receiverName: string
  receiverPost: string
  scale: AgreementScale
  periods: Json<number[]>
  state: AgreementState
  edition: number
  makerSignedOn: string | null
  receiverSignedOn: string | null
  signedOn: string | null
  decisionId: string | null
  version: number
}

export type IndicatorDirection = 'rising' | 'falling' | 'yes-no'

/**
 * An indicator of an agreement. `parentId` is the higher agreement's indicator from which it was cascaded. `targets` is
 * a JSON list with one target per level of the scale, lowest first. `periodTargets` and `fraction` are JSON too (see
 * `measurement.ts`). `rollUp` is the agreed method of combining the lower agreements' results.
 */
export type IndicatorTable = Recorded & {
  id: string
  agreementId: string
  parentId: string | null
  /** The ID of last year's indicator from which this indicator was copied. */
  previousId: string | null
  number: number
  name: string
  weight: number
  measure: string
  direction: IndicatorDirection
  targets: Json<number[]>
  periodTargets: string | null
  fraction: string | null
  rollUp: RollUpMethod | null
  dataSource: string | null
  evidence: string | null
  ownerOfficialId: string | null
  version: number
}

export type RollUpMethod = 'sum' | 'mean' | 'weighted'

/**
 * For a yes-or-no indicator `value` is 1 or 0 (in ten-thousandths). Without data `value` is null, and `score` is the
 * lowest of the scale. `rollUp`: how the value was taken from the reports of lower agreements; null if it was typed.
 * A result that is not due yet has neither value nor score. `value` and `score` are as the agency reported them. If HR
 * has assessed another value, `assessedValue` and `assessedScore` count in their place.
 */
export type IndicatorResultTable = Recorded & {
  id: string
  indicatorId: string
  agreementId: string
  period: number
  value: number | null
  numerator: number | null
  denominator: number | null
  rollUp: RollUpMethod | null
  score: number | null
  note: string | null
  assessedValue: number | null
  assessedScore: number | null
  assessmentReason: string | null
  version: number
}

/**
 * The report on one period. The row exists from the day the agreement is signed, and `sentOn` is null until the report
 * is sent. A sent report keeps the indicators and scale of that time (`progress`, as JSON), whatever is agreed later.
 * `returnReason` is set from when HR returns it until it is sent again.
 */
export type AgreementReportTable = Recorded & {
  id: string
  agreementId: string
  period: number
  endsOn: string
  achievements: string | null
  obstacles: string | null
  plans: string | null
  score: number | null
  scale: AgreementScale | null
  progress: string | null
  sentOn: string | null
  verifiedOn: string | null
  verifiedByName: string | null
  returnReason: string | null
  version: number
}

/** A mid-period change to an agreement, with the new and the old terms, each an `AgreementEdition` as JSON. */
export type AgreementChangeTable = Recorded & {
  id: string
  agreementId: string
  edition: number
  reason: string
  state: 'draft' | 'proposed' | 'half-signed' | 'signed' | 'withdrawn'
  newEdition: string
  oldEdition: string | null
  makerSignedOn: string | null
  signedOn: string | null
  decisionId: string | null
  version: number
}

/**
 * A parsed workbook awaiting import, or already applied. `what` is 'indicators', or the length in months of the period
 * whose results it holds. `content` is its rows as JSON.
 */
export type AgreementImportTable = Recorded & {
  id: string
  agreementId: string
  what: string
  fileName: string
  content: string
  state: 'read' | 'applied'
  version: number
}
