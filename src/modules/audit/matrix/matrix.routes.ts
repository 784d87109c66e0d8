import {can, type Deps, type Translate, type Tx, transact} from '#core'
import {conflict} from '#lib'
import {showDocument} from '#services/documents'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath, hasReached} from '../engagement/engagement.ts'
import {matrixSheet} from '../engagement/engagement-plan.paper.ts'
import {findingPath, takesDrafts} from '../finding/finding.ts'
import {severitiesOn} from '../finding/severity.ts'
import {engagementOf, engagementReaderOf, type FileRead} from '../programme/programme-reading.ts'
import {inspects} from '../team/inspected.ts'
import {isBarred} from '../team/unimpaired.ts'
import {earlierMatrices, latestWithMatrix} from './earlier.store.ts'
import {keepInLibrary} from './library/library.actions.ts'
import {libraryOf} from './library/library.store.ts'
import {addRow, changeRow, recordResult, removeRow} from './matrix.actions.ts'
import {type MatrixRead, matrixPage, rowPage} from './matrix.page.ts'
import {draftForm, linkForm, matrixPath, resultForm, rowForm, rowPath} from './matrix.ts'
import {draftFromRow, linkFinding, unlinkFinding} from './matrix-finding.actions.ts'
import * as forms from './matrix-form.page.ts'
import {matrixFileOf, rowIn, workedOn} from './matrix-reading.ts'

const base = `${engagementsPath}/:id/matrix`
const row = `${base}/rows/:row`

type Form = Parameters<typeof forms.matrixForm>[1]
/** The ids in the address. */
type Ids = {engagementId: string; id: string}

/** The matrix of an engagement: its rows, their results and their findings. */
export function matrixRoutes(router: Routes, deps: Deps): void {
  const form = (make: (read: FileRead, ctx: Ctx, t: Translate, fresh: boolean) => Form | Promise<Form>) =>
    async function showForm(ctx: Ctx, formState: FormState) {
      const read = await workedOn(ctx, deps, formState)
      const t = translatorFor(ctx)
      const made = await make(read, ctx, t, formState.values === null)
      show(ctx, deps, 'form', forms.matrixForm(read.file, made, formState, t), formState.status)
    }
  const change = (act: (tx: Tx, ids: Ids, ctx: Ctx) => Promise<[location: string, said: string]>) =>
    async function submit(ctx: Ctx): Promise<Done> {
      const ids = {engagementId: (await engagementOf(ctx, deps)).id, id: String(ctx.params.row)}
      let flashKey = ''
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const [to, key] = await act(tx, ids, ctx)
        flashKey = key
        return to
      })
      return {location, flash: {key: `matrix.said.${flashKey}`}}
    }
  const subjectsFor = async ({engagement}: FileRead, ctx: Ctx) =>
    (await libraryOf(deps.db, ctx.state.caller.ability, engagement.unitId)).inUse.map(({subject}) => subject)

  router.get(base, (ctx) => showMatrix(ctx as Ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${base}/rows/new`,
    action: `${base}/rows`,
    show: form(async (read, ctx, t) => {
      const like = read.file.matrix.find(({id}) => id === queryOf(ctx).like)
      return forms.newRowForm(read.file, await subjectsFor(read, ctx), like, t)
    }),
    submit: change(async (tx, {engagementId}, ctx) => {
      await addRow(tx, engagementId, readForm(rowForm, ctx.state.body))
      return [matrixPath(engagementId), 'added']
    }),
  })
  router.get(row, (ctx) => showRow(ctx as Ctx, deps))
  formRoute(router, {
    path: `${row}/edit`,
    show: form(async (read, ctx, t) => forms.editRowForm(read.file, await subjectsFor(read, ctx), rowIn(ctx, read), t)),
    submit: change(async (tx, ids, ctx) => {
      const untested = await changeRow(tx, ids.engagementId, ids.id, readForm(rowForm, ctx.state.body))
      return [rowPath(ids), untested ? 'untested' : 'changed']
    }),
  })
  formRoute(router, {
    path: `${row}/result`,
    show: form((read, ctx, t, fresh) => {
      if (fresh && !hasReached(read.engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
      if (fresh && rowIn(ctx, read).control === null) throw conflict('matrix.problem.nothingToTest')
      return forms.resultForm(rowIn(ctx, read), t)
    }),
    submit: change(async (tx, ids, ctx) => {
      await recordResult(tx, ids.engagementId, ids.id, readForm(resultForm, ctx.state.body))
      return [matrixPath(ids.engagementId), 'recorded']
    }),
  })
  actionRoute(
    router,
    `${row}/removal`,
    change(async (tx, {engagementId, id}) => {
      await removeRow(tx, engagementId, id)
      return [matrixPath(engagementId), 'removed']
    }),
  )
  actionRoute(
    router,
    `${row}/library`,
    change(async (tx, ids) => {
      await keepInLibrary(tx, ids.engagementId, ids.id)
      return [rowPath(ids), 'kept']
    }),
  )
  formRoute(router, {
    path: `${row}/findings/new`,
    action: `${row}/findings`,
    show: form(async (read, ctx, _, fresh) => {
      if (fresh && !takesDrafts(read.engagement)) throw conflict('finding.problem.notNow')
      return forms.draftForm(rowIn(ctx, read), await severitiesOn(deps.db, deps.clock.today()))
    }),
    submit: change(async (tx, {engagementId, id}, ctx) => {
      const findingId = await draftFromRow(tx, engagementId, id, readForm(draftForm, ctx.state.body))
      return [findingPath(findingId), 'drafted']
    }),
  })
  formRoute(router, {
    path: `${base}/findings`,
    show: form(({file}, ctx, t) => forms.linkForm(file, queryOf(ctx), t)),
    submit: change(async (tx, {engagementId}, ctx) => {
      const input = readForm(linkForm, ctx.state.body)
      await linkFinding(tx, engagementId, input)
      return [rowPath({engagementId, id: input.rowId}), 'linked']
    }),
  })
  actionRoute(
    router,
    `${row}/findings/:finding/removal`,
    change(async (tx, ids, ctx) => {
      await unlinkFinding(tx, ids.engagementId, {rowId: ids.id, findingId: String(ctx.params.finding)})
      return [rowPath(ids), 'unlinked']
    }),
  )
}

async function readMatrix(ctx: Ctx, deps: Deps): Promise<MatrixRead> {
  const read = await matrixFileOf(ctx, deps)
  const {engagement} = read
  const {ability, actor} = ctx.state.caller
  // a peer and an assessor read this engagement, and none that came before
  const readsAll = can(ability, 'read', 'MatrixTemplate', engagement)
  return {
    ...read,
    earlier: readsAll ? await earlierMatrices(deps.db, engagement) : [],
    barred: await isBarred(deps.db, engagement, actor.officialId, deps.clock.today()),
  }
}

async function showMatrix(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  const copies = (await latestWithMatrix(deps.db, read.engagement)).length > 0
  show(ctx, deps, 'audit/matrix/show', matrixPage({...read, copies}, engagementReaderOf(ctx, deps)))
}

async function showRow(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMatrix(ctx, deps)
  show(ctx, deps, 'audit/matrix/row', rowPage(rowIn(ctx, read), read, engagementReaderOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await matrixFileOf(ctx, deps)
  const sheet = await matrixSheet(deps, read, inspects(ctx.state.caller.ability, read.engagement))
  await showDocument(ctx, deps, 'audit/matrix/print', sheet)
}
