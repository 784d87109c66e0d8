// The print pages of the ethics plan and the yearly report, and the forms of their approval.
import type {Deps, Translate} from '#core'
import {
  buildYearlyApprovalForms,
  listRequestDifferences,
  noteYearlyDraftPrinted,
  offerRequestSigners,
  requestDocumentName,
} from '#services/approvals'
import {buildDraftLinksNotice, showIssuedDocument} from '#services/documents'
import {type Ctx, parseQueryParams, type Routes} from '#web'
import {createDutyFormGroup, dutyReasonFields} from '../forms.ts'
import {type DutyYearContext, requireDutyYear} from '../year/load.ts'
import {
  abandonEthicsAmendment,
  amendEthicsDocument,
  findEthicsSubmissionBlocker,
  yearlyEthicsDocuments,
} from './document.actions.ts'
import {ethicsTemplates} from './document.paper.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {findEthicsYear, readReopeningReason} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions, ethicsYearPath} from './ethics.ts'

export function ethicsDocumentRoutes(router: Routes, deps: Deps, kind: EthicsDocumentKind): void {
  const {matter} = ethicsDocumentDefinitions[kind]
  const form = createDutyFormGroup(router, deps, 'duty')
  const document = yearlyEthicsDocuments[kind]
  const {proposal, paper} = buildYearlyApprovalForms(deps, document, ({duty}: DutyYearContext) => duty)
  const printPath = (id: string) => `${ethicsYearPath(id)}/${kind}`
  async function beforeSigning({duty, t}: DutyYearContext) {
    if (duty.closedOn || (await readEthicsDocumentState(deps.db, duty.id, kind)).state !== 'draft') return null
    const obstacle = await findEthicsSubmissionBlocker(deps.db, duty, kind, deps.clock.today())
    if (obstacle) return {tone: 'attention', title: t(obstacle), text: null, items: []}
    return buildDraftLinksNotice(t, requestDocumentName(matter), duty.id, `${printPath(duty.id)}?draft=yes`)
  }
  const step = (name: string) => ({
    path: `${printPath(':id')}/${name}`,
    load: (ctx: Ctx) => requireDutyYear(ctx, deps, 'edit', 'ethics'),
    async page(year: DutyYearContext, t: Translate) {
      const title = t(`ethics.way.${kind}-${name}`)
      return {
        title,
        verb: title,
        lead: t(`ethics.lead.${name}`),
        callout: name === 'abandonment' ? null : await beforeSigning(year),
      }
    },
  })
  form('proposal', {
    ...step('proposal'),
    ...proposal,
    async suggest({duty}) {
      const {signed} = await readEthicsDocumentState(deps.db, duty.id, kind)
      return signed && {note: await readReopeningReason(deps.db, duty.id, kind)}
    },
  })
  form('from-paper', {...step('from-paper'), ...paper})
  form('amendment', {
    ...step('amendment'),
    fields: dutyReasonFields(),
    run: (tx, {duty}, {reason}) => amendEthicsDocument(tx, duty.id, kind, reason),
  })
  form('abandonment', {...step('abandonment'), run: (tx, {duty}) => abandonEthicsAmendment(tx, duty.id, kind)})
  router.get(printPath(':id'), async (ctx) => {
    const {duty, t} = await requireDutyYear(ctx, deps, 'read', 'ethics')
    const {state, signed, request = signed} = await readEthicsDocumentState(deps.db, duty.id, kind)
    // A document that was signed or sent is shown with the text that it had then. Later edits appear only once they are
    // submitted for approval as an amendment.
    const isSent = kind === 'report' && (await findEthicsYear(deps.db, duty.id))?.sentOn
    const showsIssued = !parseQueryParams(ctx).draft && (signed || isSent)
    const hasChanged = request && !duty.closedOn && (await listRequestDifferences(deps, deps.db, request)).length > 0
    if (!showsIssued && !duty.closedOn) await noteYearlyDraftPrinted(ctx, deps, document, duty)
    const drafting = state === 'proposed' || (state === 'draft' && !showsIssued)
    const toSign = {matter: document.matterOf(duty), subjectId: duty.id, unitId: duty.unitId}
    const signers = drafting ? await offerRequestSigners(ctx, deps, toSign) : []
    await showIssuedDocument(ctx, deps, ethicsTemplates[kind], duty.id, {
      drafting,
      isProposed: state === 'proposed',
      since: [...(hasChanged ? [{text: t('ethics.changedSince'), href: null}] : []), ...signers],
    })
  })
}
