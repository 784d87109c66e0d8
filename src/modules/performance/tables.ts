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
     * Records that an indicator (`parentId`) was passed down to a subordinate's agreement, and the weight requested for
     * it there. Targets are not stored, because they are the parent indicator's.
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
 * It stores its own scoring `scale` and `periods` (months, as JSON), so later changes to its performance framework do
 * not affect them. `edition` increases with every change that both parties sign.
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
 * An indicator's result for one period. `value` (in ten-thousandths) and `score` are as the agency reported them; yes
 * counts as 1 and no as 0. If HR assessed another value, `assessedValue` and `assessedScore` count instead. With no
 * data, `value` is null and `score` is the scale's lowest. Both are null if the result is not due yet. `rollUp` is how
 * the value was combined from lower-level agreements' reports, or null if it was typed.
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
 * A progress report on one period of a performance agreement. The row is created when the agreement is signed, with
 * `sentOn` null until the report is sent. Sending saves the scale and the indicators (`progress`, as JSON), so later
 * changes to the agreement do not affect the report. `returnReason` is set when HR returns the report, and cleared when
 * it is resent.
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
