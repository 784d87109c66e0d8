import {canSome, inWork, type Parts, type Work} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Given, queryOf, type Routes, show} from '#web'
import {withEducation} from '../../entry/education.ts'
import {answerOf, asksOf} from '../../owner/asks-answered.ts'
import {answerByCorrection} from '../../owner/owner.actions.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {correctionPage, newOfficialPage} from '../change/index.ts'
import {withdraw} from '../forthcoming/index.ts'
import {readMoment} from '../moment/moment.page.ts'
import {correctOfficial, createOfficial, requireCorrect, revealNationalId} from '../official.actions.ts'
import {officialAddress, officialsAddress} from '../official.ts'
import {visibleOfficial} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {attachDocument, removeDocument} from './documents.actions.ts'
import {officialPage, officialPageThen, type Shown} from './file.page.ts'
import {maskedIdOf, readOfficialFile, readOfficialSaid} from './read-file.ts'
import {noteFileViewed} from './viewing.actions.ts'

const one = `${officialsAddress}/:id`

/** The pages of one official. Register them after those of the list, because `:id` matches any word. */
export function officialFileRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: `${officialsAddress}/new`,
    action: officialsAddress,
    show: (ctx, given) => showNew(ctx, parts, given),
    submit: (ctx) => submitNew(ctx, parts),
  })
  router.get(one, async (ctx) => showFile(ctx as Ctx, parts, await officialOf(ctx as Ctx, parts)))
  formRoute(router, {
    path: `${one}/correction`,
    show: (ctx, given) => showCorrection(ctx, parts, given),
    submit: (ctx) => submitCorrection(ctx, parts),
  })
  actionRoute(router, `${one}/revelation`, (ctx) => reveal(ctx, parts))
  actionRoute(router, `${one}/forthcoming/:row/withdrawal`, (ctx) =>
    change(ctx, parts, 'official.said.withdrawn', (work, id) => withdraw(work, id, String(ctx.params.row))),
  )
  formRoute(router, {
    path: `${one}/documents`,
    show: async (ctx, upload) => showFile(ctx, parts, await officialOf(ctx, parts), {upload}, upload.status),
    submit: (ctx) =>
      change(ctx, parts, 'official.said.attached', (work, id) => attachDocument(work, parts, id, ctx.state.uploads)),
  })
  actionRoute(router, `${one}/documents/:file/removal`, (ctx) =>
    change(ctx, parts, 'official.said.removed', (work, id) => removeDocument(work, id, String(ctx.params.file))),
  )
}

/** The official at this address, if this reader may see him. @throws Refusal not-found */
async function officialOf(ctx: Ctx, parts: Parts): Promise<OfficialRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleOfficial(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showFile(ctx: Ctx, parts: Parts, row: OfficialRow, shown: Shown = {}, status = 200): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = {caller, lang, today: parts.clock.today()}
  const asked = readMoment(queryOf(ctx), reader.today)
  const {moment} = asked
  const pageOf = async () =>
    moment
      ? officialPageThen(await readOfficialSaid(parts, caller, row, moment.asOf), moment, reader, asked)
      : officialPage(await readOfficialFile(parts, caller, row, lang), reader, asked, shown)
  const [page] = await Promise.all([pageOf(), noteFileViewed(parts, caller, row)])
  show(ctx, parts, 'personnel/official/show', page, status)
}

async function contextOf(ctx: Ctx, parts: Parts) {
  const {ability} = ctx.state.caller
  const directory = await directoryFor(parts.db, ability)
  return {ability, directory, lang: ctx.state.lang, today: parts.clock.today()}
}

async function showNew(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
  show(ctx, parts, 'personnel/official/form', newOfficialPage(await contextOf(ctx, parts), given), given.status)
}

async function submitNew(ctx: Ctx, parts: Parts): Promise<Done> {
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    officialAddress(await createOfficial(work, parts.keys, ctx.state.body)),
  )
  return {location, said: {key: 'official.said.created'}, created: true}
}

async function showCorrection(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await officialOf(ctx, parts)
  requireCorrect(caller, row)
  await noteFileViewed(parts, caller, row)
  const history = given.refused ? await timelineFor(parts, caller, 'Official', row.id, lang) : null
  const meanwhile = history?.events.find(({tone}) => tone === 'neutral') ?? null
  const asks = await asksOf(ctx, parts, row.id)
  const context = {...(await contextOf(ctx, parts)), maskedId: maskedIdOf(parts, row), meanwhile, asks}
  const [shown = row] = await withEducation(parts.db, [row])
  show(ctx, parts, 'personnel/official/form', correctionPage(shown, context, given), given.status)
}

async function submitCorrection(ctx: Ctx, parts: Parts): Promise<Done> {
  let answers = false
  const done = await change(ctx, parts, 'official.said.corrected', async (work, id) => {
    await correctOfficial(work, parts.keys, id, ctx.state.body)
    answers = await answerByCorrection(work, id, answerOf(ctx))
  })
  return answers ? {...done, said: {key: 'entry.owner.saidCorrected'}} : done
}

type Change = (work: Work, id: string) => Promise<void>

/** Changes the official at this address, and returns to his file. */
async function change(ctx: Ctx, parts: Parts, said: string, act: Change): Promise<Done> {
  const row = await officialOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    await act(work, row.id)
    return officialAddress(row.id)
  })
  return {location, said: {key: said}}
}

/**
 * Answers with the only page that shows the national id. If the form is sent again, it leads to the file without the
 * id.
 */
async function reveal(ctx: Ctx, parts: Parts): Promise<null> {
  const row = await officialOf(ctx, parts)
  let revealed: string | undefined
  await inWork(parts, callerOf(ctx), async (work) => {
    revealed = await revealNationalId(work, parts.keys, row.id)
    return officialAddress(row.id)
  })
  if (revealed !== undefined) await showFile(ctx, parts, row, {revealed})
  return null
}
