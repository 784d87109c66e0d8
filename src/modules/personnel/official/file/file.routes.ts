import {canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {actionRoute, type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {withEducation} from '../../entry/education.ts'
import {answerOf, asksOf} from '../../owner/asks-answered.ts'
import {answerByCorrection} from '../../owner/owner.actions.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {correctionPage, newOfficialPage} from '../change/index.ts'
import {withdraw} from '../forthcoming/index.ts'
import {readMoment} from '../moment/moment.page.ts'
import {correctOfficial, createOfficial, requireCorrect, revealNationalId} from '../official.actions.ts'
import {officialPath, officialsPath} from '../official.ts'
import {visibleOfficial} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {attachDocument, removeDocument} from './documents.actions.ts'
import {officialPage, officialPageThen, type Shown} from './file.page.ts'
import {maskedIdOf, readOfficialFile, readOfficialSummary} from './read-file.ts'
import {noteFileViewed} from './viewing.actions.ts'

const one = `${officialsPath}/:id`

/** The pages of one official. Register them after those of the list, because `:id` matches any word. */
export function officialFileRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${officialsPath}/new`,
    action: officialsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, async (ctx) => showFile(ctx as Ctx, deps, await officialOf(ctx as Ctx, deps)))
  formRoute(router, {
    path: `${one}/correction`,
    show: (ctx, formState) => showCorrection(ctx, deps, formState),
    submit: (ctx) => submitCorrection(ctx, deps),
  })
  actionRoute(router, `${one}/revelation`, (ctx) => reveal(ctx, deps))
  actionRoute(router, `${one}/forthcoming/:row/withdrawal`, (ctx) =>
    change(ctx, deps, 'official.said.withdrawn', (tx, id) => withdraw(tx, id, String(ctx.params.row))),
  )
  formRoute(router, {
    path: `${one}/documents`,
    show: async (ctx, upload) => showFile(ctx, deps, await officialOf(ctx, deps), {upload}, upload.status),
    submit: (ctx) =>
      change(ctx, deps, 'official.said.attached', (tx, id) => attachDocument(tx, deps, id, ctx.state.uploads)),
  })
  actionRoute(router, `${one}/documents/:file/removal`, (ctx) =>
    change(ctx, deps, 'official.said.removed', (tx, id) => removeDocument(tx, id, String(ctx.params.file))),
  )
}

/** The official at this address, if this reader may see him. @throws Refusal not-found */
async function officialOf(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleOfficial(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showFile(ctx: Ctx, deps: Deps, row: OfficialRow, shown: Shown = {}, status = 200): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = {caller, lang, today: deps.clock.today()}
  const params = readMoment(queryOf(ctx), reader.today)
  const {moment} = params
  const pageOf = async () =>
    moment
      ? officialPageThen(await readOfficialSummary(deps, caller, row, moment.asOf), moment, reader, params)
      : officialPage(await readOfficialFile(deps, caller, row, lang), reader, params, shown)
  const [page] = await Promise.all([pageOf(), noteFileViewed(deps, caller, row)])
  show(ctx, deps, 'personnel/official/show', page, status)
}

async function contextOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const directory = await directoryFor(deps.db, ability)
  return {ability, directory, lang: ctx.state.lang, today: deps.clock.today()}
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
  show(ctx, deps, 'personnel/official/form', newOfficialPage(await contextOf(ctx, deps), formState), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    officialPath(await createOfficial(tx, deps.keys, ctx.state.body)),
  )
  return {location, flash: {key: 'official.said.created'}, created: true}
}

async function showCorrection(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await officialOf(ctx, deps)
  requireCorrect(caller, row)
  await noteFileViewed(deps, caller, row)
  const history = formState.refused ? await timelineFor(deps, caller, 'Official', row.id, lang) : null
  const meanwhile = history?.events.find(({tone}) => tone === 'neutral') ?? null
  const asks = await asksOf(ctx, deps, row.id)
  const context = {...(await contextOf(ctx, deps)), maskedId: maskedIdOf(deps, row), meanwhile, asks}
  const [shown = row] = await withEducation(deps.db, [row])
  show(ctx, deps, 'personnel/official/form', correctionPage(shown, context, formState), formState.status)
}

async function submitCorrection(ctx: Ctx, deps: Deps): Promise<Done> {
  let answers = false
  const done = await change(ctx, deps, 'official.said.corrected', async (tx, id) => {
    await correctOfficial(tx, deps.keys, id, ctx.state.body)
    answers = await answerByCorrection(tx, id, answerOf(ctx))
  })
  return answers ? {...done, flash: {key: 'entry.owner.saidCorrected'}} : done
}

type Change = (tx: Tx, id: string) => Promise<void>

/** Changes the official at this address, and returns to his file. */
async function change(ctx: Ctx, deps: Deps, flashKey: string, act: Change): Promise<Done> {
  const row = await officialOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, row.id)
    return officialPath(row.id)
  })
  return {location, flash: {key: flashKey}}
}

/**
 * Answers with the only page that shows the national id. If the form is sent again, it leads to the file without the
 * id.
 */
async function reveal(ctx: Ctx, deps: Deps): Promise<null> {
  const row = await officialOf(ctx, deps)
  let revealed: string | undefined
  await transact(deps, callerOf(ctx), async (tx) => {
    revealed = await revealNationalId(tx, deps.keys, row.id)
    return officialPath(row.id)
  })
  if (revealed !== undefined) await showFile(ctx, deps, row, {revealed})
  return null
}
