import {can, type Deps} from '#core'
import {forbidden, type Message, notFound, orNotFound} from '#lib'
import {
  buildDraftLinksNotice,
  findLastEditionNumber,
  showDocument,
  showIssuedDocument,
  signedDocumentPart,
  signerNote,
} from '#services/documents'
import {serveList} from '#services/lists'
import {buildNumberGapWarnings, certificateRegisterCode} from '#services/registers'
import {type Day, fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  formGroup,
  idParam,
  parseQueryParams,
  type Routes,
  translatorFor,
  wasRedirectedAfterChange,
} from '#web'
import {officialPath} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {provinceOfUnit} from '../unit/unit.store.ts'
import {
  answerCertificateRequest,
  canRequestCertificate,
  certificateAnswerFields,
  certificateNumberingFields,
  certificateRequestFields,
  requestCertificate,
  validateCertificateAnswer,
  withdrawCertificate,
} from './certificate.actions.ts'
import {certificateList} from './certificate.list.ts'
import {
  buildCertificateContent,
  certificateDocument,
  certificateTemplate,
  loadCertificateSigning,
} from './certificate.paper.ts'
import {type CertificateRow, findVisibleCertificate} from './certificate.store.ts'
import {certificatePrintPath, certificatesPath} from './certificate.ts'

const officialCertificatesPattern = '/personnel/officials/:id/certificates'
const certificateRoutePattern = `${certificatesPath}/:id`

/**
 * The pages of certificates (หนังสือรับรอง): an official asks for one, HR issues it, and it can be printed again
 * unchanged.
 */
export function certificateRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'certificate', back: () => certificatesPath})
  form('ask', {
    path: `${officialCertificatesPattern}/new`,
    postTo: officialCertificatesPattern,
    load: (ctx: Ctx) => loadRequestedOfficial(ctx, deps),
    fields: certificateRequestFields,
    values: () => ({withSalary: true}),
    page({row, isOwn}, t) {
      const back = isOwn ? `${officialPath(row.id)}/owner` : officialPath(row.id)
      return {
        title: t(isOwn ? 'certificate.ask' : 'certificate.issue'),
        above: [{label: isOwn ? t('entry.owner.title') : fullName(row), href: back}],
        lead: t(isOwn ? 'certificate.askLead' : 'certificate.askForLead', {name: fullName(row)}),
        verb: t(isOwn ? 'certificate.send' : 'certificate.next'),
        back,
      }
    },
    run: (tx, {row}, input) => requestCertificate(tx, row.id, input),
    // An official returns to their own page to wait, while HR continues to the form that issues the certificate.
    redirect: (id, {row, isOwn}) => (isOwn ? `${officialPath(row.id)}/owner` : `${certificatesPath}/${id}/issue`),
    flash: (_, {isOwn}) => (isOwn ? 'certificate.said.asked' : null),
    created: true,
  })
  serveList(router, deps, certificateList)
  form('issue', {
    path: `${certificateRoutePattern}/issue`,
    load: (ctx: Ctx) => loadCertificateToIssue(ctx, deps),
    fields: {...certificateAnswerFields, ...certificateNumberingFields},
    part: signedDocumentPart<Awaited<ReturnType<typeof loadCertificateToIssue>>>(deps, certificateTemplate(), {
      day: (_, {outcome, issuedOn}) => (outcome === 'issue' ? ((issuedOn as Day | null) ?? deps.clock.today()) : null),
      subjectId: ({row}) => row.id,
      signing: ({official}) => loadCertificateSigning(deps, deps.db, official),
    }),
    values: () => ({outcome: 'issue'}),
    version: ({row}) => row.version,
    page: ({row}, t) => ({
      title: t('certificate.issueFor', {name: fullName(row)}),
      above: [{label: t('certificate.many'), href: certificatesPath}],
      lead: t('certificate.issueLead'),
      verb: t('certificate.save'),
      callout:
        row.state === 'waiting' ? buildDraftLinksNotice(t, 'certificate', row.id, certificatePrintPath(row.id)) : null,
    }),
    view: 'personnel/certificate/issue',
    model: async ({row, official}, {page}) => ({
      ...(await page()),
      text: (await buildCertificateContent(deps.db, official, row)).text,
    }),
    requireVersion: true,
    check: validateCertificateAnswer,
    async questions({official}, {outcome, number, issuedOn}) {
      if (outcome !== 'issue') return []
      const register = {provinceId: await provinceOfUnit(deps.db, official.unitId), code: certificateRegisterCode}
      const gaps = await buildNumberGapWarnings(deps.db, register, number ?? 0, issuedOn ?? deps.clock.today())
      return [...retirementWarnings(deps, official), ...gaps]
    },
    run: (tx, {row}, input, {version}) => answerCertificateRequest(tx, deps, row.id, {...input, version}),
    redirect: (outcome, {row}) => (outcome === 'issue' ? certificatePrintPath(row.id) : certificatesPath),
    flash: (outcome) => `certificate.said.${outcome}`,
  })
  form('withdrawal', {
    path: `${certificateRoutePattern}/withdrawal`,
    load: (ctx: Ctx) => loadCertificateToIssue(ctx, deps),
    fields: {reason: correctionReason},
    version: ({row}) => row.version,
    page: ({row}) => ({above: [{label: fullName(row), href: officialPath(row.officialId)}], grave: true}),
    run: (tx, {row}, {reason}, {version}) => withdrawCertificate(tx, row.id, reason, version),
  })

  router.get(`${certificateRoutePattern}/print`, async (ctx) => {
    const row = await loadRequestedCertificate(ctx, deps)
    if (row.issuedOn === null) return printDraft(ctx, deps, row)
    const mine = row.officialId === ctx.state.caller.actor.officialId
    // A user who has just issued the certificate returns to their remaining tasks on the home page.
    const forIssuer = wasRedirectedAfterChange(ctx) ? '/' : `${certificatesPath}?state=issued`
    const back = mine ? `${officialPath(row.officialId)}/owner` : forIssuer
    if (row.state === 'issued' && (await findLastEditionNumber(deps.db, 'certificate', row.id)))
      return showIssuedDocument(ctx, deps, certificateTemplate(), row.id, {back})
    await showDocument(ctx, deps, 'personnel/certificate/print', certificateDocument(row, back))
  })
}

const retirementWarnings = ({clock}: Deps, {retiresOn: day, status}: OfficialRow): Message[] =>
  day !== null && day <= clock.today() && status !== leftServiceStatus
    ? [{key: 'certificate.pastRetirement', values: {day}}]
    : []

/** Shows a certificate's draft. Only users who may issue the certificate can see it. */
async function printDraft(ctx: Ctx, deps: Deps, {id, state, officialId, unitId}: CertificateRow): Promise<void> {
  if (state !== 'waiting' || !can(ctx.state.caller.ability, 'issue', 'Certificate', {id: officialId, unitId}))
    throw notFound()
  const {official} = await loadCertificateToIssue(ctx, deps)
  const t = translatorFor(ctx)
  const warnings = retirementWarnings(deps, official).map((warning) => signerNote(t, warning))
  await showIssuedDocument(ctx, deps, certificateTemplate(parseQueryParams(ctx).signer), id, {since: warnings})
}

async function loadRequestedOfficial(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const row = orNotFound(await findVisibleOfficial(deps.db, ability, idParam(ctx)))
  if (!canRequestCertificate(ability, row)) throw forbidden()
  return {row, isOwn: row.id === ctx.state.caller.actor.officialId}
}

async function loadRequestedCertificate(ctx: Ctx, deps: Deps): Promise<CertificateRow> {
  return orNotFound(await findVisibleCertificate(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function loadCertificateToIssue(ctx: Ctx, deps: Deps) {
  const row = await loadRequestedCertificate(ctx, deps)
  const {ability, actor} = ctx.state.caller
  const official = await findVisibleOfficial(deps.db, ability, row.officialId)
  if (official && can(ability, 'issue', 'Certificate', official)) return {row, official}
  throw row.officialId === actor.officialId ? forbidden('certificate.problem.own') : forbidden()
}
