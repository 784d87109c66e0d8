// Validates and records two kinds of signer whose names users type into audit records: the person who approved a work
// programme on paper, and the person who ordered an audit in the annual plan.
import {type Deps, hasRole, type Tx} from '#core'
import {
  buildSigningPolicyForOffices,
  recordSignature,
  type SignatureHandler,
  withdrawSignatures,
} from '#services/signatures'
import {type Day, fullName} from '#thai'
import {loadAuditorBatchAsOf} from '../planning/auditor/auditor.store.ts'
import {annualPlanApprovalKindName} from '../planning/plan/annual-audit-plan.ts'
import type {PlanItemTable} from '../tables.ts'

type Owner = {id: string; unitId: string}

/**
 * The approval of a work programme on paper, by one of the unit's auditors or by the governor. The chief audit
 * executive may record their own approval.
 */
export const programmeApprovalOnPaperHandler: SignatureHandler = {
  label: 'engagement.state.programme-approved',
  subject: 'Engagement',
  async power(typing, {unitId}) {
    const {db, actor} = typing
    const isChief = hasRole(actor, 'chief-auditor')
    const governor = buildSigningPolicyForOffices(typing, {
      offices: ['governor'],
      unitId,
      matter: annualPlanApprovalKindName,
    })
    return {
      allowsTypist: isChief,
      async holders(day) {
        const auditors = (await loadAuditorBatchAsOf(db, {after: null, limit: Number.POSITIVE_INFINITY}, day))
          .filter((each) => each.unitId === unitId)
          .map((each) => ({id: each.id, officialId: each.id, name: fullName(each)}))
        return [...(isChief ? [{...actor, id: actor.accountId}] : []), ...auditors, ...(await governor.holders(day))]
      },
    }
  },
}

/**
 * Records who approved a work programme on paper, replacing any earlier signature.
 * @throws Refusal invalid at `signer`
 */
export async function recordProgrammeSigner(tx: Tx, deps: Deps, {id, unitId}: Owner, signer: string, doneOn: Day) {
  const on = {subjectId: id, unitId}
  await withdrawSignatures(tx, on)
  await recordSignature(tx, deps, 'engagement-programme-approved', on, {
    signer,
    doneOn,
    paperNumber: null,
  })
}

export const auditOrderOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.ordered',
  subject: 'AnnualAuditPlan',
  power: async (typing, {unitId}) =>
    buildSigningPolicyForOffices(typing, {
      offices: ['governor', 'deputy-governor'],
      unitId,
      matter: annualPlanApprovalKindName,
    }),
}

type Order = Pick<PlanItemTable, 'orderedBy' | 'orderedOn' | 'orderLetter'>

/**
 * Records who signed the order to add an audit to the plan. Signatures recorded before are kept, because an earlier
 * edition of the plan may still name those signers.
 * @throws Refusal invalid at `orderedBy`
 */
export async function recordAuditOrderSigner(tx: Tx, deps: Deps, {id, unitId}: Owner, order: Order, before?: Order) {
  const {orderedBy: signer, orderedOn, orderLetter} = order
  if (signer === null || (signer === before?.orderedBy && orderedOn === before.orderedOn)) return
  const paper = {signer, doneOn: orderedOn ?? tx.today, paperNumber: orderLetter ?? null}
  await recordSignature(tx, deps, 'audit-ordered', {subjectId: id, unitId}, paper, {
    field: 'orderedBy',
  })
}
