import {can, canSome, inWork, type Parts, recordSeen} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {rolesOfAccounts} from '#services/accounts'
import {filesForMany} from '#services/files'
import {actionRoute, type Ctx, callerOf, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {answersRead, countUnread} from '../asked.store.ts'
import {certificatesKnown, certificatesPanel} from '../certificate/official-certificates.ts'
import {entriesHeld} from '../entry/entry.store.ts'
import {officialAddress} from '../official/official.ts'
import {type Directory, directoryFor} from '../unit/unit-directory.ts'
import {askRoutes, ownFile} from './ask.routes.ts'
import {requestsAddress} from './correction-request.ts'
import {answerCorrection, certifyFile} from './owner.actions.ts'
import {answerForm, ownerPage, requestItem, requestsPage} from './owner.page.ts'
import {changesSince, lastCertification, looksAt, type RequestRow, requestShown, requestsShown} from './owner.store.ts'

const one = '/personnel/officials/:id'
const mostShown = 100

/** The page for the owner of a file, his statements about it, and HR's answers. */
export function ownerRoutes(router: Routes, parts: Parts): void {
  router.get(`${one}/owner`, (ctx) => showOwner(ctx as Ctx, parts))
  actionRoute(router, `${one}/certification`, async (ctx) => {
    const {id} = await ownFile(ctx, parts)
    const location = await inWork(parts, callerOf(ctx), async (work) => {
      await certifyFile(work, id)
      return `${officialAddress(id)}/owner`
    })
    return {location, said: {key: 'entry.owner.saidCertified'}}
  })
  askRoutes(router, parts)
  router.get(requestsAddress, (ctx) => showInbox(ctx as Ctx, parts))
  formRoute(router, {
    path: `${requestsAddress}/:id/answer`,
    show: (ctx, given) => showAnswer(ctx, parts, given),
    submit: async (ctx) => {
      const {id} = await requestOf(ctx, parts)
      const location = await inWork(parts, callerOf(ctx), async (work) => {
        await answerCorrection(work, id, ctx.state.body)
        return requestsAddress
      })
      return {location, said: {key: 'entry.owner.saidAnswered'}}
    },
  })
}

async function showOwner(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await ownFile(ctx, parts)
  const {caller} = ctx.state
  const t = wordsFor(ctx)
  if ((await countUnread(parts.db, row.id, parts.clock.now())) > 0)
    await recordSeen(parts, caller, async (work) => work.record({...answersRead(row.id), unitId: row.unitId}))
  const certified = await lastCertification(parts.db, row.id)
  const above = unitsAbove(await directoryFor(parts.db, caller.ability), row.unitId)
  const looks = await looksAt(parts.db, row.id, above, caller.actor.accountId, mostShown)
  const roles = await rolesOfAccounts(
    parts.db,
    looks.flatMap(({accountId}) => accountId ?? []),
  )
  const requests = await requestsShown(parts.db, caller.ability, row.id, mostShown)
  const model = {
    row,
    certified,
    changes: certified ? await changesSince(parts.db, row.id, certified.certifiedAt) : 0,
    looks: looks.map(({at, type, accountId}) => ({
      at,
      what: t(`event.${type}`),
      who: (roles.get(accountId ?? '') ?? []).map((role) => t(`role.${role}`)).join(', ') || t('entry.owner.somebody'),
    })),
    requests: await itemsOf(ctx, parts, requests),
    panels: certificatesPanel(await certificatesKnown(parts.db, caller.ability, row), caller, row, ctx.state.lang),
  }
  show(ctx, parts, 'personnel/owner/show', ownerPage(model, t))
}

function unitsAbove(directory: Directory, unitId: string): string[] {
  const above: string[] = []
  for (let unit = directory.get(unitId); unit && !above.includes(unit.id); unit = directory.get(unit.parentId ?? ''))
    above.push(unit.id)
  return above.length > 0 ? above : [unitId]
}

async function itemsOf(ctx: Ctx, parts: Parts, rows: readonly RequestRow[]) {
  const t = wordsFor(ctx)
  const files = await filesForMany(
    parts,
    'CorrectionRequest',
    rows.map(({id}) => id),
    t,
  )
  const {ability} = ctx.state.caller
  const waiting = rows.filter(({state}) => state === 'waiting')
  const held = await entriesHeld(
    parts.db,
    waiting.flatMap(({entryId}) => entryId ?? []),
  )
  return rows.map((row) => {
    const answers = can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})
    const gone = row.entryId !== null && !held.has(row.entryId)
    return requestItem(row, {files: files.get(row.id) ?? [], answers, gone}, t)
  })
}

async function showInbox(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'answer', 'CorrectionRequest')) throw notFound()
  const rows = await requestsShown(parts.db, ability, null, mostShown)
  show(ctx, parts, 'personnel/owner/index', requestsPage(await itemsOf(ctx, parts, rows), wordsFor(ctx)))
}

async function requestOf(ctx: Ctx, parts: Parts): Promise<RequestRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await requestShown(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showAnswer(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const row = await requestOf(ctx, parts)
  if (!can(ctx.state.caller.ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId}))
    throw forbidden()
  show(ctx, parts, 'form', answerForm(row, given, wordsFor(ctx)), given.status)
}
