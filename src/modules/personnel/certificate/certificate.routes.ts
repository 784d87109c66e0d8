import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {showDocument} from '#services/documents'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, correctionReason, formGroup, idParam, queryOf, type Routes, translatorFor} from '#web'
import {pageSize} from '../official/list/list.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import {leftService} from '../official/official-status.ts'
import {
  answerFields,
  askCertificate,
  certificateContent,
  certificateSigners,
  checkAnswer,
  mayAskCertificate,
  requestFields,
  settleCertificate,
  withdrawCertificate,
} from './certificate.actions.ts'
import {certificateDocument, certificatesPage} from './certificate.page.ts'
import {type CertificateRow, certificatesIn, visibleCertificate} from './certificate.store.ts'
import {certificatePrint, certificatesPath} from './certificate.ts'

const ofOfficial = '/personnel/officials/:id/certificates'
const one = `${certificatesPath}/:id`

/**
 * The pages of certificates (หนังสือรับรอง): an official asks for one, HR issues it, and it can be printed again
 * unchanged.
 */
export function certificateRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'certificate', back: () => certificatesPath})
  form('ask', {
    path: `${ofOfficial}/new`,
    postTo: ofOfficial,
    load: (ctx: Ctx) => officialOf(ctx, deps),
    fields: requestFields,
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
    run: (tx, {row}, input) => askCertificate(tx, row.id, input),
    // an official goes back to his page to wait; HR goes on to issue the certificate
    redirect: (id, {row, isOwn}) => (isOwn ? `${officialPath(row.id)}/owner` : `${certificatesPath}/${id}/issue`),
    flash: (_, {isOwn}) => (isOwn ? 'certificate.said.asked' : null),
    created: true,
  })
  listRoutes(router, deps, {
    path: certificatesPath,
    view: 'personnel/certificate/index',
    page: (ctx) => loadCertificates(ctx, deps),
  })
  form('issue', {
    path: `${one}/issue`,
    load: (ctx: Ctx) => toIssue(ctx, deps),
    fields: answerFields,
    widgets: async ({official}) => ({
      signer: {
        options: (await certificateSigners(deps, deps.db, official)).map(({id, lines}) => ({
          value: id,
          label: lines.map((line) => line.replace(/\s+/g, ' ')).join(' '),
        })),
      },
    }),
    values: async ({official}) => ({
      outcome: 'issue',
      signer: (await certificateSigners(deps, deps.db, official))[0]?.id,
    }),
    version: ({row}) => row.version,
    page: ({row}, t) => ({
      title: t('certificate.issueFor', {name: fullName(row)}),
      above: [{label: t('certificate.many'), href: certificatesPath}],
      lead: t('certificate.issueLead'),
      verb: t('certificate.save'),
    }),
    view: 'personnel/certificate/issue',
    model: async ({row, official}, {page}) => ({
      ...(await page()),
      text: await certificateContent(deps.db, official, row),
    }),
    requireVersion: true,
    check: checkAnswer,
    questions: ({official: {retiresOn: day, status}}, {outcome}) =>
      outcome === 'issue' && day !== null && day <= deps.clock.today() && status !== leftService
        ? [{key: 'certificate.pastRetirement', values: {day}}]
        : [],
    run: (tx, {row}, input, {version}) => settleCertificate(tx, deps, row.id, {...input, version}),
    redirect: (outcome, {row}) => (outcome === 'issue' ? certificatePrint(row.id) : certificatesPath),
    flash: (outcome) => `certificate.said.${outcome}`,
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    load: (ctx: Ctx) => toIssue(ctx, deps),
    fields: {reason: correctionReason},
    version: ({row}) => row.version,
    page: ({row}) => ({above: [{label: fullName(row), href: officialPath(row.officialId)}], grave: true}),
    run: (tx, {row}, {reason}, {version}) => withdrawCertificate(tx, row.id, reason, version),
  })

  router.get(`${one}/print`, async (ctx) => {
    const row = await certificateOf(ctx, deps)
    if (row.issuedOn === null) throw notFound()
    const mine = row.officialId === ctx.state.caller.actor.officialId
    const back = mine ? `${officialPath(row.officialId)}/owner` : `${certificatesPath}?state=issued`
    await showDocument(ctx, deps, 'personnel/certificate/print', certificateDocument(row, back))
  })
}

async function officialOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const row = orNotFound(await visibleOfficial(deps.db, ability, idParam(ctx)))
  if (!mayAskCertificate(ability, row)) throw forbidden()
  return {row, isOwn: row.id === ctx.state.caller.actor.officialId}
}

const states = ['waiting', 'issued', 'refused', 'revoked'] as const

async function loadCertificates(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'issue', 'Certificate')) throw notFound()
  const {state: wanted, before = ''} = queryOf(ctx)
  const state = states.find((each) => each === wanted) ?? 'waiting'
  const place = idPattern.test(before) ? before : null
  const rows = await certificatesIn(deps.db, ability, {state, before: place, most: pageSize + 1})
  const list = {rows: rows.slice(0, pageSize), later: rows.length > pageSize, state}
  return certificatesPage(list, ability, translatorFor(ctx))
}

async function certificateOf(ctx: Ctx, deps: Deps): Promise<CertificateRow> {
  return orNotFound(await visibleCertificate(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function toIssue(ctx: Ctx, deps: Deps) {
  const row = await certificateOf(ctx, deps)
  const {ability, actor} = ctx.state.caller
  const official = await visibleOfficial(deps.db, ability, row.officialId)
  if (official && can(ability, 'issue', 'Certificate', official)) return {row, official}
  throw row.officialId === actor.officialId ? forbidden('certificate.problem.own') : forbidden()
}
