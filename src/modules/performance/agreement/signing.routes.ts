// Routes for setting the parties to a performance agreement, and for signing, amending or cancelling it.

import type {Deps, Translate, Tx} from '#core'
import {conflict} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {
  buildApprovalScanNotes,
  decisionPath,
  findPrintedOrExpectedSigner,
  paperApprovalFields,
  requestDocumentName,
  submissionDateField,
  withTextCorrection,
} from '#services/approvals'
import {buildDraftLinksNotice} from '#services/documents'
import {storeFile} from '#services/files'
import {
  addSignatureForm,
  createSignerWidgets,
  optionalSignerField,
  signerField,
  signerWidget,
} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, field, formGroup, idParam, type Routes} from '#web'
import {loadCascadeDeviations} from '../cascade/negotiation.store.ts'
import {describeCascadeDeviation} from '../cascade/negotiation.ts'
import {translateFormTexts} from '../forms.ts'
import {getFrameworkVersion} from '../framework/framework.ts'
import {withExpectedStandIn} from '../paper/agreement.paper.ts'
import {cancelAgreement} from './agreement.actions.ts'
import {agreementTermsFields} from './agreement.fields.ts'
import {listAgreementProblems} from './agreement.invariants.ts'
import type {AgreementWithUnitName} from './agreement.store.ts'
import {
  agreementChangeOnPaperKey,
  agreementDocumentType,
  agreementPath,
  agreementSubject,
  hasExternalReceivingParty,
  parseAgreementPeriods,
} from './agreement.ts'
import {buildAgreementCrumbs} from './agreement-crumbs.ts'
import {beginAgreementChange, setAgreementTerms, withdrawAgreementChange} from './change.actions.ts'
import {findOpenAgreementChange} from './change.store.ts'
import {recordAgreementChangeFromPaper} from './change-from-paper.actions.ts'
import {mayRewordAgreement} from './clauses.ts'
import {loadExternalSignatureEditor} from './external-signature.editor.ts'
import {agreementCorrection, recordSignedAgreement} from './from-paper.actions.ts'
import {loadAgreementForAction, loadAgreementWithDraft} from './load-agreement.routes.ts'
import {loadResponsiblePartySigningPolicy} from './signer.actions.ts'
import {proposeAgreement, recordExternalPartyPaperSignature} from './signing.actions.ts'

const agreementRoutePattern = agreementPath(':id')
const scan = field.file({optional: true, accept: buildAcceptAttribute()})

/** Both parties sign one paper, which is scanned once. The checkbox `withScan` reveals the field for the exception. */
const exceptionalScan = {shownIf: {field: 'withScan', is: ['yes']}}
const reason = field.textarea(2000)
const makerSignedOn = field.actDay({
  label: 'agreement.fromPaper.makerSignedOn',
  help: 'agreement.fromPaper.makerSignedOnHelp',
  optional: true,
})

const createSigningOrderCheck =
  ({clock}: Deps) =>
  ({doneOn = null, makerSignedOn = null}: {[Name in 'doneOn' | 'makerSignedOn']?: Day | null | undefined}) =>
    listAgreementProblems(clock.today(), {makerSignedOn, signedOn: doneOn})

/** Creates the widgets of a form that states who signed for each party. */
const createPartySignerWidgets =
  (deps: Deps, act: string) => async (row: AgreementWithUnitName, t: Translate, ctx: Ctx) => {
    const {signer} = await createSignerWidgets(deps, act)(row, t, ctx)
    const context = {...deps, actor: ctx.state.caller.actor}
    const power = await loadResponsiblePartySigningPolicy(context, {subjectId: row.id, unitId: row.unitId})
    const maker = await signerWidget(context, power, ctx.state.body.makerSignedOn || ctx.state.body.doneOn)
    return {
      signer: {...signer, label: 'agreement.fromPaper.signer'},
      makerName: {...maker, label: 'agreement.changeFromPaper.makerName'},
    }
  }

export function agreementSigningFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'agreement',
    keyOf: (name) => `agreement.${name}`,
    load: (ctx) => loadAgreementForAction(ctx, deps, 'draft'),
    above: buildAgreementCrumbs,
  })
  const proposable = (ctx: Ctx) => loadAgreementForAction(ctx, deps, 'propose')
  const correctable = withTextCorrection(form, deps, agreementCorrection)
  correctable('terms', {
    path: `${agreementRoutePattern}/terms`,
    async load(ctx: Ctx) {
      const {agreement, draft} = await loadAgreementWithDraft(ctx, deps)
      return {...agreement, change: draft.change}
    },
    fields: agreementTermsFields,
    adapt: ({change}) => (change ? {makerName: null, makerPost: null, receiverName: null, receiverPost: null} : {}),
    widgets: ({framework, fiscalYear}) =>
      getFrameworkVersion(framework, fiscalYear).receiver.side === 'outside'
        ? {receiverName: {optional: true, help: 'agreement.field.outsideHelp'}}
        : {},
    values: (row) => ({...row, periods: parseAgreementPeriods(row)}),
    version: (row) => (row.change ?? row).version,
    page: ({change}, t) => (change ? translateFormTexts('agreement.changeTerms', t) : {}),
    run: (tx, {id}, input, {version}) => setAgreementTerms(tx, id, {...input, version}),
    flash: 'agreement.said.settled',
    // Hide the parties' names when correcting an agreement that was signed on paper. The names identify who signed, and
    // decide whether a second person must verify the signatures, so this form must not change them.
    inCorrection: {
      load: async (ctx: Ctx) => ({...(await proposable(ctx)), change: null}),
      adapt: () => ({makerName: null, receiverName: null}),
    },
  })
  form('proposal', {
    path: `${agreementRoutePattern}/proposal`,
    load: proposable,
    fields: {
      signedOn: field.asRemovableField(field.actDay({help: 'agreement.field.signedOnHelp'})),
      withScan: field.checkbox({
        label: 'agreement.penned.withScan',
        help: 'agreement.penned.withScanHelp',
        optional: true,
      }),
      scan,
      proposedOn: submissionDateField,
      note: field.textarea(2000, {optional: true, help: 'agreement.field.noteHelp'}),
    },
    adapt: (row, ctx) => (isSubmittedForAnother(row, ctx) ? {} : {signedOn: null, scan: null}),
    widgets: (row, _, ctx) => (isSubmittedForAnother(row, ctx) ? {scan: exceptionalScan} : {withScan: null}),
    version: (row) => row.version,
    page: async (row, t, ctx) => ({
      ...(row.officialId !== null &&
        translateFormTexts(isSubmittedForAnother(row, ctx) ? 'agreement.penned' : 'agreement.ownProposal', t)),
      callout: await withDeviations(
        deps,
        row,
        t,
        mayRewordAgreement(ctx.state.caller.ability, row) ? await wordingCallout(deps, row, t) : null,
      ),
    }),
    async run(tx, row, {signedOn, proposedOn, note}, {version, ctx}) {
      await storeScans(tx, row, ctx)
      return proposeAgreement(tx, deps, row.id, {signedOn, proposedOn, note, version})
    },
    redirect: decisionPath,
    flash: 'agreement.said.proposed',
  })
  form('fromPaper', {
    path: `${agreementRoutePattern}/from-paper`,
    load: proposable,
    requireOpen(row) {
      if (row.state !== 'draft') throw conflict('agreement.problem.notADraft')
    },
    fields: {
      ...paperApprovalFields,
      makerName: field.asRemovableField(optionalSignerField),
      makerSignedOn,
    },
    adapt: (row) => (hasExternalReceivingParty(row) ? {} : {makerName: null}),
    widgets: createPartySignerWidgets(deps, 'agreement-signed'),
    async values(row) {
      const {makerName, receiverName} = await withExpectedStandIn(deps, deps.db, row, findPrintedOrExpectedSigner)
      return {makerName, ...(receiverName && {signer: receiverName})}
    },
    version: (row) => row.version,
    page: async (row, t) => ({callout: await withDeviations(deps, row, t, null)}),
    check: createSigningOrderCheck(deps),
    run: (tx, {id}, input, {version}) => recordSignedAgreement(tx, deps, id, {...input, version}),
    flash: 'agreement.said.signed',
  })
  form('changeFromPaper', {
    path: `${agreementRoutePattern}/change/from-paper`,
    load: proposable,
    async requireOpen({id}) {
      if ((await findOpenAgreementChange(deps.db, id))?.state !== 'draft') throw conflict('agreement.problem.notADraft')
    },
    fields: {
      ...paperApprovalFields,
      makerName: field.asRemovableField(signerField),
      makerSignedOn,
    },
    adapt: ({officialId}) => (officialId === null ? {} : {makerName: null}),
    widgets: createPartySignerWidgets(deps, agreementChangeOnPaperKey),
    values: ({makerName}) => ({makerName}),
    version: (row) => row.version,
    page: async (row, t) => ({callout: await withDeviations(deps, row, t, null)}),
    check: createSigningOrderCheck(deps),
    run: (tx, {id}, input, {version}) => recordAgreementChangeFromPaper(tx, deps, id, {...input, version}),
    flash: 'agreement.said.signed',
  })
  form('outside', {
    path: `${agreementRoutePattern}/signature`,
    load: proposable,
    fields: {
      receiverName: signerField,
      signedOn: field.actDay(),
      withScan: field.checkbox({
        label: 'agreement.outside.withScan',
        help: 'agreement.outside.withScanHelp',
        optional: true,
      }),
      scan,
    },
    async widgets(row, t, {state}) {
      const {decisionId} = (await findOpenAgreementChange(deps.db, row.id)) ?? row
      const scans = await buildApprovalScanNotes(deps, state.caller.ability, decisionId, t)
      return scans.length > 0 ? {scan: exceptionalScan} : {withScan: null}
    },
    values: ({receiverName}) => ({receiverName}),
    version: (row) => row.version,
    async run(tx, row, input, {version, ctx}) {
      await recordExternalPartyPaperSignature(tx, deps, row.id, {...input, version})
      await storeScans(tx, row, ctx)
    },
    flash: 'agreement.said.signed',
  })
  for (const signed of [agreementRoutePattern, `${agreementRoutePattern}/changes/:change`])
    addSignatureForm(router, deps, `${signed}/signature/correction`, (reading, ctx) =>
      loadExternalSignatureEditor(reading, ctx.state.caller, idParam(ctx), ctx.params.change),
    )
  form('change', {
    path: `${agreementRoutePattern}/change`,
    fields: {reason},
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => beginAgreementChange(tx, id, {...input, version}),
    flash: 'agreement.said.changing',
  })
  form('cancellation', {
    path: `${agreementRoutePattern}/cancellation`,
    fields: {reason},
    version: (row) => row.version,
    page: () => ({grave: true}),
    run: (tx, {id}, input, {version}) => cancelAgreement(tx, id, {...input, version}),
    flash: 'agreement.said.cancelled',
  })
  form('withdrawal', {
    postTo: `${agreementRoutePattern}/change/withdrawal`,
    run: (tx, {id}, _, {version}) => withdrawAgreementChange(tx, id, {version}),
    flash: 'agreement.said.withdrawn',
  })
}

/** Builds the callout that links to the wording editor of a draft agreement or draft change. */
async function wordingCallout({db}: Deps, {id, state}: AgreementWithUnitName, t: Translate) {
  const name = requestDocumentName(agreementDocumentType)
  if (state === 'draft') return buildDraftLinksNotice(t, name, id, `${agreementPath(id)}/print`)
  return (await findOpenAgreementChange(db, id))?.state === 'draft' ? buildDraftLinksNotice(t, name, id) : null
}

/**
 * Adds warnings to a form's callout about indicators that differ from those passed down from the parent agreement. The
 * warnings appear above the callout's links.
 */
async function withDeviations(
  {db}: Deps,
  {id}: AgreementWithUnitName,
  t: Translate,
  links: ReturnType<typeof buildDraftLinksNotice> | null,
) {
  const lines = (await loadCascadeDeviations(db, id, t)).map((each) => ({
    text: describeCascadeDeviation(each, t),
    href: null,
  }))
  if (lines.length === 0) return links
  return {
    tone: 'attention',
    title: t('cascade.negotiation.title'),
    text: null,
    items: [...lines, ...(links?.items ?? [])],
  }
}

/**
 * Returns true if the user is submitting another official's agreement, which that official must then have signed on
 * paper.
 */
const isSubmittedForAnother = ({officialId}: AgreementWithUnitName, {state}: Ctx) =>
  officialId !== null && officialId !== state.caller.actor.officialId

/** Stores every file that came with the form as a scan of the paper signature. */
async function storeScans(tx: Tx, {id, unitId}: AgreementWithUnitName, ctx: Ctx): Promise<void> {
  for (const {field, name, content} of ctx.state.uploads)
    await storeFile(tx, {name, content, subject: agreementSubject, subjectId: id, unitId, field})
}
