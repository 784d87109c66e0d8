import {can, canSome, type Deps, recordSeen} from '#core'
import {forbidden, idPattern, idsOf, notFound} from '#lib'
import {rolesOfAccounts} from '#services/accounts'
import {filesForMany} from '#services/files'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, correctionReason, formGroup, type Routes, show, translatorFor} from '#web'
import {certificatesKnown, certificatesPanel} from '../certificate/official-certificates.ts'
import {validEntryIds} from '../entry/entry.store.ts'
import {officialPath} from '../official/official.ts'
import {answersRead, countUnread} from '../requests.store.ts'
import {type Directory, directoryFor} from '../unit/unit-directory.ts'
import {aboutText} from './ask.page.ts'
import {askRoutes, ownFile} from './ask.routes.ts'
import {requestsPath} from './correction-request.ts'
import {answerCorrection, certifyFile, reopenRequest, requireAnswered, withdrawCertification} from './owner.actions.ts'
import {answerFields} from './owner.fields.ts'
import {ownerPage, requestItem, requestsPage} from './owner.page.ts'
import {changesSince, lastCertification, looksAt, type RequestRow, requestShown, requestsShown} from './owner.store.ts'

const one = '/personnel/officials/:id'
const ownerPath = (id: string) => `${officialPath(id)}/owner`
const mostShown = 100

/** The page for the owner of a file, his statements about it, and HR's answers. */
export function ownerRoutes(router: Routes, deps: Deps): void {
  router.get(`${one}/owner`, (ctx) => showOwner(ctx, deps))
  const form = formGroup(router, deps, {messages: 'entry.owner', back: () => requestsPath})
  form('certify', {
    postTo: `${one}/certification`,
    load: (ctx: Ctx) => ownFile(ctx, deps),
    run: (tx, {id}) => certifyFile(tx, id),
    redirect: (_, {id}) => ownerPath(id),
    flash: 'entry.owner.saidCertified',
  })
  form('uncertify', {
    path: `${one}/certifications/:row/withdrawal`,
    load: (ctx: Ctx) => ownFile(ctx, deps),
    fields: {reason: correctionReason},
    page: (row) => ({above: [{label: fullName(row), href: ownerPath(row.id)}], back: ownerPath(row.id)}),
    run: (tx, {id}, {reason}, {param}) => withdrawCertification(tx, id, param('row'), reason),
    redirect: (_, {id}) => ownerPath(id),
  })
  askRoutes(router, deps)
  listRoutes(router, deps, {path: requestsPath, view: 'personnel/owner/index', page: (ctx) => loadInbox(ctx, deps)})
  form('reopening', {
    path: `${requestsPath}/:id/reopening`,
    load: (ctx: Ctx) => requestToAnswer(ctx, deps),
    requireOpen: requireAnswered,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    page: (_, t) => ({above: [{label: t('entry.owner.inbox'), href: requestsPath}]}),
    run: (tx, {id}, {reason}, {version}) => reopenRequest(tx, id, reason, version),
  })
  form('answer', {
    path: `${requestsPath}/:id/answer`,
    load: (ctx: Ctx) => requestToAnswer(ctx, deps),
    fields: answerFields,
    version: ({version}) => version,
    page: (row, t) => ({
      title: t('entry.owner.answerTitle', {name: fullName(row)}),
      above: [{label: t('entry.owner.inbox'), href: requestsPath}],
      lead: `${aboutText(row.about, t)}${t('layout.colon')}${row.request}`,
      verb: t('entry.owner.answerSubmit'),
    }),
    requireVersion: true,
    run: (tx, {id}, input, {version}) => answerCorrection(tx, id, {...input, version}),
    flash: 'entry.owner.saidAnswered',
  })
}

async function showOwner(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await ownFile(ctx, deps)
  const {caller} = ctx.state
  const t = translatorFor(ctx)
  if ((await countUnread(deps.db, row.id, deps.clock.now())) > 0)
    await recordSeen(deps, caller, async (tx) => tx.record({...answersRead(row.id), unitId: row.unitId}))
  const certified = await lastCertification(deps.db, row.id)
  const above = unitsAbove(await directoryFor(deps.db, caller.ability), row.unitId)
  const looks = await looksAt(deps.db, row.id, above, caller.actor.accountId, mostShown)
  const roles = await rolesOfAccounts(
    deps.db,
    looks.flatMap(({accountId}) => accountId ?? []),
  )
  const requests = await requestsShown(deps.db, caller.ability, row.id, mostShown)
  const model = {
    row,
    certified,
    changes: certified ? await changesSince(deps.db, row.id, certified.certifiedAt) : 0,
    looks: looks.map(({at, type, accountId}) => ({
      at,
      what: t(`event.${type}`),
      who: (roles.get(accountId ?? '') ?? []).map((role) => t(`role.${role}`)).join(', ') || t('entry.owner.somebody'),
    })),
    requests: await itemsOf(ctx, deps, requests),
    panels: certificatesPanel(await certificatesKnown(deps.db, caller.ability, row), caller, row, ctx.state.lang),
  }
  show(ctx, deps, 'personnel/owner/show', ownerPage(model, t))
}

function unitsAbove(directory: Directory, unitId: string): string[] {
  const above: string[] = []
  for (let unit = directory.get(unitId); unit && !above.includes(unit.id); unit = directory.get(unit.parentId ?? ''))
    above.push(unit.id)
  return above.length > 0 ? above : [unitId]
}

async function itemsOf(ctx: Ctx, deps: Deps, rows: readonly RequestRow[]) {
  const t = translatorFor(ctx)
  const files = await filesForMany(deps, 'CorrectionRequest', idsOf(rows), t)
  const {ability} = ctx.state.caller
  const waiting = rows.filter(({state}) => state === 'waiting')
  const existing = await validEntryIds(
    deps.db,
    waiting.flatMap(({entryId}) => entryId ?? []),
  )
  return rows.map((row) => {
    const answers = can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})
    const gone = row.entryId !== null && !existing.has(row.entryId)
    return requestItem(row, {files: files.get(row.id) ?? [], answers, gone}, t)
  })
}

async function loadInbox(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'answer', 'CorrectionRequest')) throw notFound()
  const rows = await requestsShown(deps.db, ability, null, mostShown)
  return requestsPage(await itemsOf(ctx, deps, rows), translatorFor(ctx))
}

async function requestToAnswer(ctx: Ctx, deps: Deps): Promise<RequestRow> {
  const {id = ''} = ctx.params
  const {ability, actor} = ctx.state.caller
  const row = idPattern.test(id) ? await requestShown(deps.db, ability, id) : undefined
  if (!row) throw notFound()
  if (can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})) return row
  throw row.officialId === actor.officialId ? forbidden('official.file.ownFile') : forbidden()
}
