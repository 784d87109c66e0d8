import {canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, correctionReason, formGroup, type Routes, show} from '#web'
import {noteFileViewed} from '../official/file/index.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import {mergeFiles, requireClosable, versionOfBoth, voidFile} from './duplicate.actions.ts'
import {above, duplicatesPage, formerFilePage, mergerPreview, voidingPreview} from './duplicate.page.ts'
import {duplicatesPath, formerFilePath, formerFiles, mergerPath, voidingPath} from './former-file.ts'

/** Register these before the pages of one official, because `:id` matches any word. */
export function duplicateRoutes(router: Routes, deps: Deps): void {
  const closable = async ({state: {caller}}: Ctx, id: unknown) =>
    requireClosable(caller, await visibleOfficial(deps.db, caller.ability, String(id)))

  router.get(duplicatesPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'erase', 'Official')) throw forbidden()
    const of = ctx.query.of === undefined ? null : await closable(ctx, ctx.query.of)
    show(ctx, deps, 'personnel/duplicate/index', await duplicatesPage(deps, ctx.state, of))
  })
  router.get(formerFilePath(':id'), async (ctx) => {
    const {ability} = ctx.state.caller
    const row = await formerFiles.require(deps.db, ability, String(ctx.params.id), 'read')
    const into = await visibleOfficial(deps.db, ability, row.officialId ?? '')
    show(ctx, deps, 'personnel/duplicate/former', await formerFilePage(deps, ctx.state, row, into))
  })

  const form = formGroup(router, deps, {messages: 'duplicate'})
  form('merger', {
    path: mergerPath(':id', ':other'),
    async load(ctx: Ctx) {
      if (ctx.params.id === ctx.params.other) throw notFound()
      return {kept: await closable(ctx, ctx.params.id), other: await closable(ctx, ctx.params.other)}
    },
    fields: {reason: correctionReason},
    version: ({kept, other}) => versionOfBoth(kept, other),
    page: ({kept}, t) => ({above: above(t), back: officialPath(kept.id)}),
    view: 'personnel/duplicate/merger',
    async model({kept, other}, {page}, {state}) {
      for (const row of [kept, other]) await noteFileViewed(deps, state.caller, row)
      return {...(await page()), ...(await mergerPreview(deps, state, kept, other))}
    },
    run: (tx, {kept, other}, {reason}, {version}) => mergeFiles(tx, kept.id, other.id, {reason, version}),
    redirect: (_, {kept}) => officialPath(kept.id),
  })
  form('voiding', {
    path: voidingPath(':id'),
    load: (ctx: Ctx) => closable(ctx, ctx.params.id),
    fields: {reason: correctionReason},
    version: ({version}) => version,
    page: (row, t) => ({
      above: [...above(t).slice(0, 1), {label: fullName(row), href: officialPath(row.id)}],
      back: officialPath(row.id),
    }),
    view: 'personnel/duplicate/voiding',
    async model(row, {page}, {state}) {
      await noteFileViewed(deps, state.caller, row)
      return {...(await page()), ...(await voidingPreview(deps, state, row))}
    },
    run: (tx, {id}, {reason}, {version}) => voidFile(tx, id, {reason, version}),
    redirect: (_, {id}) => formerFilePath(id),
  })
}
