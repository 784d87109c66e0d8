import {can, canSome, type Deps, recordSeen} from '#core'
import {forbidden, idsOf, notFound, orNotFound, type Problem} from '#lib'
import {rolesOfAccounts} from '#services/accounts'
import {filesForMany} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Day, fullName} from '#thai'
import {type Ctx, correctionReason, formGroup, idParam, type Routes, readerOf, show, translatorFor} from '#web'
import {certificatesKnown, certificatesPanel} from '../certificate/certificate.page.ts'
import {withEducation} from '../entry/education.ts'
import {detailFields, entryFields, fieldsOfKind} from '../entry/entry.fields.ts'
import {entriesOf, entryHolding, validEntryIds} from '../entry/entry.store.ts'
import {checkEntry} from '../entry/entry-input.ts'
import {entryKind, entryKinds} from '../entry/entry-kind.ts'
import {type Body, contact, person, readOfficialForm} from '../official/change/index.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {answersRead, countUnread} from '../requests.store.ts'
import {type Directory, unitDirectory} from '../unit/unit-directory.ts'
import {aboutText, askPage, askPlace, stoodOf} from './ask.page.ts'
import {abouts, askableFields, requestsPath} from './correction-request.ts'
import {
  answerCorrection,
  answerFields,
  askCorrection,
  certifyFile,
  reopenRequest,
  requestFields,
  requireAnswered,
  withdrawCertification,
} from './owner.actions.ts'
import {ownerPage, requestItem, requestsPage} from './owner.page.ts'
import {changesSince, lastCertification, looksAt, type RequestRow, requestShown, requestsShown} from './owner.store.ts'

const base = '/personnel/officials/:id/correction-requests'

const personal = {...person, ...contact}
const fileFields = {
  details: detailFields(Object.fromEntries(askableFields.map((name) => [name, personal[name]]))),
  validFrom: null,
  validTo: null,
}

/** The pages on which an official asks for a correction of his file. */
function askRoutes(router: Routes, deps: Deps): void {
  router.get(`${base}/new`, (ctx) => showParts(ctx, deps))
  const form = formGroup(router, deps, {messages: 'official'})
  for (const path of [`${base}/:about`, `${base}/:about/:entry`])
    form('ask', {
      path,
      async load(ctx: Ctx) {
        const {row, about, entry} = await loadRequestTarget(ctx, deps)
        return {row, about, entry, kind: entryKind(about), stood: stoodOf(row, about, entry, readerOf(ctx, deps))}
      },
      fields: {...entryFields, ...requestFields},
      adapt: ({kind}) => (kind ? fieldsOfKind(kind) : fileFields),
      values: ({stood}) => stood,
      page: ({row, about, entry}, t) => askPlace(row, about, entry, t),
      check(input, {row, kind, stood}, ctx) {
        const today = deps.clock.today()
        return kind
          ? checkEntry(kind, input, {birthDate: row.birthDate, today})
          : checkFile(stood, ctx.state.body, today)
      },
      run(tx, {row, about, entry, stood}, {request, document}, {ctx}) {
        const sent = {typed: ctx.state.body, request, document, keys: deps.keys}
        return askCorrection(tx, row.id, {about, entryId: entry?.entryId ?? null, stood}, sent)
      },
      redirect: (_, {row}) => `${officialPath(row.id)}/owner`,
      flash: 'entry.owner.saidAsked',
      created: true,
    })
}

/** The problems that HR's own form would find with the fields that were sent. */
function checkFile(stood: Body, body: Body, today: Day): Problem[] {
  const typed = Object.fromEntries(Object.entries(body).filter(([name]) => askableFields.some((each) => each === name)))
  return readOfficialForm({...stood, ...typed}, today, false).problems.filter(({field}) => field in typed)
}

/**
 * Loads the personnel file named in the URL, which must be the user's own.
 * @throws Refusal `not-found` or `forbidden`
 */
async function ownFile(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const {ability} = ctx.state.caller
  const row = orNotFound(await visibleOfficial(deps.db, ability, idParam(ctx)))
  if (!can(ability, 'certify', 'Official', row) || row.id !== ctx.state.caller.actor.officialId) throw forbidden()
  return row
}

/** The part of the file and the entry that the address names. */
async function loadRequestTarget(ctx: Ctx, deps: Deps) {
  const stored = await ownFile(ctx, deps)
  const [row = stored] = await withEducation(deps.db, [stored])
  const about = orNotFound(abouts.find((each) => each === ctx.params.about))
  const entryId = ctx.params.entry
  if (entryId === undefined) {
    const kind = entryKind(about)
    if (kind?.of && kind.of !== row.personnelType) throw notFound()
    return {row, about, entry: null}
  }
  const entry = orNotFound(await entryHolding(deps.db, row.id, about, entryId))
  return {row, about, entry}
}

async function showParts(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await ownFile(ctx, deps)
  const kinds = entryKinds.filter(({narrow}) => !narrow).map(({name}) => name)
  const entries = await entriesOf(deps.db, row.id, kinds)
  show(ctx, deps, 'personnel/owner/ask', askPage(row, entries, deps.clock.today(), readerOf(ctx, deps)))
}

const one = '/personnel/officials/:id'
const ownerPath = (id: string) => `${officialPath(id)}/owner`
const mostShown = 100

/** Routes for the owner of a personnel file (overview, certification and correction requests), and for HR's answers. */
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
  const above = unitsAbove(await unitDirectory(deps.db), row.unitId)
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
  const {ability, actor} = ctx.state.caller
  const row = orNotFound(await requestShown(deps.db, ability, idParam(ctx)))
  if (can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})) return row
  throw row.officialId === actor.officialId ? forbidden('official.file.ownFile') : forbidden()
}
