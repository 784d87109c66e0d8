import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show, translatorFor} from '#web'
import {pageSize} from '../official/list/list.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {
  askCertificate,
  certificateSigners,
  certificateWords,
  mayAskCertificate,
  settleCertificate,
} from './certificate.actions.ts'
import {askCertificateForm, certificatePaper, certificatesPage, issueForm} from './certificate.page.ts'
import {type CertificateRow, certificatesIn, visibleCertificate} from './certificate.store.ts'
import {certificatesPath} from './certificate.ts'

const ofOfficial = '/personnel/officials/:id/certificates'
const one = `${certificatesPath}/:id`

/**
 * The pages of certificates (หนังสือรับรอง): an official asks for one, HR issues it, and it can be printed again
 * unchanged.
 */
export function certificateRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${ofOfficial}/new`,
    action: ofOfficial,
    show: async (ctx, formState) => {
      const row = await officialOf(ctx, deps)
      const page = askCertificateForm(row, isOwn(ctx, row), formState, translatorFor(ctx))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) => submitAsked(ctx, deps),
  })
  router.get(certificatesPath, (ctx) => showCertificates(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/issue`,
    show: (ctx, formState) => showIssue(ctx, deps, formState),
    submit: (ctx) => submitIssue(ctx, deps),
  })
  router.get(`${one}/print`, async (ctx) => {
    const row = await certificateOf(ctx as Ctx, deps)
    if (row.state !== 'issued') throw notFound()
    const mine = row.officialId === ctx.state.caller.actor.officialId
    const back = mine ? `${officialPath(row.officialId)}/owner` : `${certificatesPath}?state=issued`
    await showDocument(ctx as Ctx, deps, 'personnel/certificate/print', certificatePaper(row, back))
  })
}

const isOwn = (ctx: Ctx, row: OfficialRow): boolean => row.id === ctx.state.caller.actor.officialId

async function officialOf(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const {id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await visibleOfficial(deps.db, ability, id) : undefined
  if (!row) throw notFound()
  if (!mayAskCertificate(ability, row)) throw forbidden()
  return row
}

/** An official goes back to his page to wait; HR goes on to issue the certificate. */
async function submitAsked(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await officialOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const id = await askCertificate(tx, row.id, ctx.state.body)
    return isOwn(ctx, row) ? `${officialPath(row.id)}/owner` : `${certificatesPath}/${id}/issue`
  })
  return {location, created: true, ...(isOwn(ctx, row) ? {flash: {key: 'certificate.said.asked'}} : {})}
}

const states = ['waiting', 'issued', 'refused'] as const

async function showCertificates(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'issue', 'Certificate')) throw notFound()
  const {state: asked, before = ''} = queryOf(ctx)
  const state = states.find((each) => each === asked) ?? 'waiting'
  const place = idPattern.test(before) ? before : null
  const rows = await certificatesIn(deps.db, ability, {state, before: place, most: pageSize + 1})
  const list = {rows: rows.slice(0, pageSize), later: rows.length > pageSize, state}
  show(ctx, deps, 'personnel/certificate/index', certificatesPage(list, ability, translatorFor(ctx)))
}

async function certificateOf(ctx: Ctx, deps: Deps): Promise<CertificateRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleCertificate(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showIssue(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await certificateOf(ctx, deps)
  const {ability} = ctx.state.caller
  const official = await visibleOfficial(deps.db, ability, row.officialId)
  if (!official || !can(ability, 'issue', 'Certificate', official)) throw forbidden()
  const text = await certificateWords(deps.db, official, row)
  const signers = await certificateSigners(deps, deps.db, official)
  show(
    ctx,
    deps,
    'personnel/certificate/issue',
    issueForm({row, text, signers, formState}, translatorFor(ctx)),
    formState.status,
  )
}

async function submitIssue(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await certificateOf(ctx, deps)
  let flashKey = ''
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    flashKey = await settleCertificate(tx, deps, id, ctx.state.body)
    return flashKey === 'issue' ? `${certificatesPath}/${id}/print` : certificatesPath
  })
  return {location, flash: {key: `certificate.said.${flashKey}`}}
}
