// Recognises a result that only says that the document which is about to be signed is not yet signed or sent.
import type {Evaluation} from '#core/rules'

type AwaitedSignature = {
  /** The type of approval request whose signature the rule waits for. */
  matter: string
  /** The date that is empty until then. Without it, the rule asks for nothing but documents of this type. */
  fact?: string
  /** The rule's other requirements, of which the signer must still be warned. */
  otherFacts?: string[]
}

export const awaitedSignaturesByRule: Readonly<Record<string, AwaitedSignature[]>> = {
  'civil-service/appraisal-round-held': [{matter: 'appraisal-announcement', fact: 'doneOn'}],
  'civil-service/employee-rise-ordered': [{matter: 'personnel-order', fact: 'doneOn'}],
  'civil-service/ethics-report-in-october': [{matter: 'ethics-report', fact: 'ethicsReportSentOn'}],
  'civil-service/pay-rise-ordered': [{matter: 'personnel-order', fact: 'doneOn'}],
  'comptroller-general/annual-plan-approved-in-september': [{matter: 'annual-audit-plan', fact: 'approvedOn'}],
  'comptroller-general/annual-report-made': [{matter: 'annual-audit-report', fact: 'yearReportedOn'}],
  'comptroller-general/audit-report-within-two-months': [{matter: 'engagement-report', fact: 'reportSubmittedOn'}],
  'comptroller-general/charter-approved-and-published': [{matter: 'audit-charter', fact: 'approvedOn'}],
  'comptroller-general/charter-reviewed-yearly': [{matter: 'audit-charter', fact: 'doneOn'}],
  'comptroller-general/internal-control-report-in-90-days': [{matter: 'control-certificate', fact: 'filedOn'}],
  'comptroller-general/risk-plan-yearly': [{matter: 'risk-plan', fact: 'plannedOn'}, {matter: 'risk-report'}],
  'interior/matter-sent-on': [{matter: 'service-link', fact: 'sentOn'}],
  'public-sector-development/agreement-complete': [
    {
      matter: 'performance-agreement',
      fact: 'signedOn',
      otherFacts: ['indicators', 'indicatorsWithoutTargets', 'scale'],
    },
  ],
  'public-sector-development/agreement-made-yearly': [{matter: 'performance-agreement', fact: 'doneOn'}],
  'public-sector-development/pmqa-submitted': [{matter: 'pmqa-assessment', fact: 'submittedOn'}],
}

/**
 * Whether a result only waits for the signature. A date that is known but late is still a breach.
 * @param matter the type of the approval request; a draft that has no request yet matches every type
 */
export const awaitsOnlySignature = ({rule, reasons}: Pick<Evaluation, 'rule' | 'reasons'>, matter?: string): boolean =>
  (awaitedSignaturesByRule[rule] ?? []).some(
    (awaited) =>
      (!matter || awaited.matter === matter) &&
      reasons.every(({fact, actual, holds}) =>
        fact === awaited.fact ? (actual ?? null) === null : !awaited.otherFacts?.includes(fact) || holds !== false,
      ),
  )
